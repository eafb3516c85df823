package dev.muster.cli.volume;

import dev.muster.api.text.JsonValue;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.Consent;
import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Filters;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.Json;
import dev.muster.cli.output.Inspection;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.NaturalOrder;
import dev.muster.cli.output.Prune;
import dev.muster.cli.output.Row;
import dev.muster.cli.transport.Route;
import dev.muster.cli.value.Pairs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The commands of {@code muster volume}. */
public final class VolumeCommands {

    private static final Route VOLUMES = Route.to("/volumes");
    private static final Listing LISTING = Listing.columns("Driver", "Name=VOLUME NAME");

    private VolumeCommands() {}

    public static List<Command> commands() {
        return Stream.of(ofThisNode(), DataCommands.commands(), ClusterCommands.commands())
                .flatMap(List::stream)
                .sorted(Comparator.comparing(Command::name))
                .toList();
    }

    private static List<Command> ofThisNode() {
        return List.of(
                Command.of(
                        "create",
                        "[OPTIONS] [VOLUME]",
                        "Create a volume",
                        VolumeCommands::createFlags,
                        VolumeCommands::create),
                Command.of(
                        "inspect",
                        "[OPTIONS] VOLUME [VOLUME...]",
                        "Show volume details",
                        () -> new Flags().formatWithShorthand(),
                        VolumeCommands::inspect),
                Command.of(
                                "ls",
                                "[OPTIONS]",
                                "List volumes",
                                () -> new Flags()
                                        .bool("cluster", "Show only cluster volumes, with their status")
                                        .filter()
                                        .format()
                                        .quiet("Show names only"),
                                VolumeCommands::list)
                        .alias("list"),
                Command.of(
                        "prune",
                        "[OPTIONS]",
                        "Remove unused volumes",
                        VolumeCommands::pruneFlags,
                        VolumeCommands::prune),
                Command.of(
                                "rm",
                                "[OPTIONS] VOLUME [VOLUME...]",
                                "Remove volumes and their data",
                                () -> Consent.addTo(new Flags())
                                        .bool(
                                                "force",
                                                'f',
                                                "Also if a service needs it; no error if it does not exist"),
                                VolumeCommands::remove)
                        .alias("remove"));
    }

    private static Flags createFlags() {
        return new Flags()
                .text("driver", 'd', "string", "local", "Driver")
                .list("label", "Labels")
                .list("opt", 'o', "map", "Options of the driver; local has type, device, o and size", _ -> {})
                .addAll(ClusterCommands.createFlags())
                .sort();
    }

    private static void create(Invocation invocation) {
        var flags = invocation.arguments();
        Map<String, Object> volume = new LinkedHashMap<>();
        volume.put("Name", flags.rest().isEmpty() ? "" : flags.first());
        volume.put("Driver", flags.text("driver"));
        volume.put("DriverOpts", Pairs.map(flags.list("opt")));
        volume.put("Labels", Pairs.map(flags.list("label")));
        ClusterCommands.spec(invocation).ifPresent(spec -> volume.put("ClusterVolumeSpec", spec));
        invocation.print(
                invocation.post(VOLUMES.part("create"), Json.compact(volume)).text("Name"));
    }

    private static void inspect(Invocation invocation) {
        Inspection.print(invocation, "volume", VOLUMES::name);
    }

    private static void list(Invocation invocation) {
        var found = invocation.get(VOLUMES.filters(invocation.filters())).items("Volumes").stream()
                .filter(volume -> !invocation.is("cluster") || ClusterCommands.isOfCluster(volume))
                .toList();
        Function<JsonValue, String> name = volume -> volume.text("Name");
        (invocation.is("cluster") ? ClusterCommands.LISTING : LISTING)
                .list(
                        invocation,
                        invocation.is("cluster") ? "" : "volumesFormat",
                        NaturalOrder.sort(found, name),
                        name,
                        volume -> ClusterCommands.withFields(row(volume), volume));
    }

    private static Row row(JsonValue volume) {

        return Row.of(
                        "Name", volume.text("Name"),
                        "Driver", volume.text("Driver"),
                        "Scope", volume.text("Scope"),
                        "Mountpoint", volume.text("Mountpoint"))
                .withLabelsField(volume.textMap("Labels"))
                .with("Links", "N/A")
                .with("Size", "N/A");
    }

    private static Flags pruneFlags() {
        return new Flags()
                .bool("all", 'a', "Also remove named volumes")
                .list("filter", "filter", "Only objects that match label=KEY[=VALUE]", Filters::check)
                .bool("force", 'f', "Do not ask for confirmation");
    }

    private static void prune(Invocation invocation) {
        boolean all = invocation.is("all");
        Prune.confirm(
                invocation,
                "volume",
                (all ? " all" : " anonymous") + " volumes on this node that no service or container needs.");
        Prune.printSpace(invocation.console(), prune(invocation, all, invocation.list("filter")));
    }

    /**
     * Removes volumes that nothing needs, and prints them.
     *
     * @param all whether to remove named volumes too
     * @return the number of bytes freed
     */
    public static long prune(Invocation invocation, boolean all, List<String> filterTexts) {
        var filters = new ArrayList<>(Filters.of(filterTexts));
        if (all) {
            filters.add(Filters.filter("all", "true"));
        }
        return Prune.run(invocation, VOLUMES.part("prune").filters(filters), "VolumesDeleted", "Deleted Volumes:");
    }

    private static void remove(Invocation invocation) {
        EachOf.echo(invocation, name -> {
            DataQuestions.askToRemove(invocation, name, VOLUMES.name(name));
            invocation.daemon().json("DELETE", VOLUMES.name(name).with("force", invocation.is("force")), "");
        });
    }
}

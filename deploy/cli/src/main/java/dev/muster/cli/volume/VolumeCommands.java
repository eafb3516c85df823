package dev.muster.cli.volume;

import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandGroup;
import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.console.Question;
import dev.muster.cli.flag.Filters;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.Json;
import dev.muster.cli.json.JsonObject;
import dev.muster.cli.output.Inspection;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.NaturalOrder;
import dev.muster.cli.output.Pruned;
import dev.muster.cli.output.Row;
import dev.muster.cli.settings.ClientSettings;
import dev.muster.cli.transport.Route;
import dev.muster.cli.value.Pairs;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The commands of {@code muster volume}. */
public final class VolumeCommands {

    private static final char NONE = 0;
    private static final Route VOLUMES = Route.to("/volumes");
    private static final Listing LISTING = Listing.columns("Driver", "DRIVER", "Name", "VOLUME NAME");

    private VolumeCommands() {}

    public static CommandGroup group() {
        return new CommandGroup(
                "volume",
                "Manage volumes of this node",
                List.of(
                        Command.of(
                                        "create",
                                        "[OPTIONS] [VOLUME]",
                                        "Create a volume",
                                        VolumeCommands::createFlags,
                                        VolumeCommands::create)
                                .arguments(0, 1),
                        Command.of(
                                        "inspect",
                                        "[OPTIONS] VOLUME [VOLUME...]",
                                        "Show volumes in full",
                                        () -> new Flags().formatWithShorthand(),
                                        VolumeCommands::inspect)
                                .arguments(1, Command.ANY),
                        Command.of(
                                        "ls",
                                        "[OPTIONS]",
                                        "List volumes",
                                        () -> new Flags().filter().format().quiet("Show names only"),
                                        VolumeCommands::list)
                                .alias("list"),
                        Command.of(
                                "prune",
                                "[OPTIONS]",
                                "Remove volumes that no task uses",
                                VolumeCommands::pruneFlags,
                                VolumeCommands::prune),
                        Command.of(
                                        "rm",
                                        "[OPTIONS] VOLUME [VOLUME...]",
                                        "Remove volumes and their data",
                                        () -> new Flags().bool("force", 'f', "No error if a volume does not exist"),
                                        VolumeCommands::remove)
                                .alias("remove")
                                .arguments(1, Command.ANY)));
    }

    private static Flags createFlags() {
        return new Flags()
                .text("driver", 'd', "string", "local", "Driver")
                .list("label", "Labels")
                .list("opt", 'o', "map", "Options of the driver: type, device, o", _ -> {});
    }

    private static int create(Invocation invocation) {
        var flags = invocation.arguments();
        Map<String, Object> volume = new LinkedHashMap<>();
        volume.put("Name", flags.rest().isEmpty() ? "" : flags.first());
        volume.put("Driver", flags.text("driver"));
        volume.put("DriverOpts", Pairs.map(flags.list("opt")));
        volume.put("Labels", Pairs.map(flags.list("label")));
        String created = invocation.daemon().json("POST", VOLUMES.part("create"), Json.compact(volume));
        invocation.print(JsonObject.parse(created).text("Name"));
        return 0;
    }

    private static int inspect(Invocation invocation) {
        return Inspection.print(
                invocation,
                invocation.text("format"),
                "volume",
                invocation.arguments().rest(),
                name -> invocation.daemon().json(VOLUMES.name(name).toString()));
    }

    private static int list(Invocation invocation) {
        var filters = Filters.of(invocation.arguments().list("filter"));
        String answer = invocation.daemon().json(VOLUMES.filters(filters).toString());
        List<JsonObject> volumes =
                NaturalOrder.sort(JsonObject.parse(answer).objects("Volumes"), volume -> volume.text("Name"));
        if (invocation.is("quiet") && !invocation.arguments().has("format")) {
            volumes.forEach(volume -> invocation.print(volume.text("Name")));
            return 0;
        }
        LISTING.print(
                invocation.console(),
                ClientSettings.format(invocation, "volumesFormat"),
                volumes.stream().map(VolumeCommands::row).toList());
        return 0;
    }

    private static Row row(JsonObject volume) {
        Map<String, String> labels = volume.object("Labels").texts();
        return Row.of(
                        "Name", volume.text("Name"),
                        "Driver", volume.text("Driver"),
                        "Scope", volume.text("Scope"),
                        "Mountpoint", volume.text("Mountpoint"),
                        "Labels",
                                new TreeMap<>(labels)
                                        .entrySet().stream()
                                                .map(label -> label.getKey() + "=" + label.getValue())
                                                .collect(Collectors.joining(",")),
                        "Links", "N/A",
                        "Size", "N/A")
                .withLabels(labels);
    }

    private static Flags pruneFlags() {
        return new Flags()
                .bool("all", 'a', "Also remove named volumes")
                .list("filter", NONE, "filter", "Only objects that match label=KEY[=VALUE]", Filters::check)
                .bool("force", 'f', "Do not ask for confirmation");
    }

    private static int prune(Invocation invocation) {
        boolean all = invocation.is("all");
        String question = "WARNING! This will remove " + (all ? "all" : "anonymous")
                + " volumes of this node that no task uses.\nAre you sure you want to continue? [y/N] ";
        if (!invocation.is("force") && !Question.ask(invocation.console(), question)) {
            throw invocation.failure("volume prune has been cancelled");
        }
        Pruned.printSpace(
                invocation.console(),
                prune(invocation, all, invocation.arguments().list("filter")));
        return 0;
    }

    /**
     * Removes volumes that no task uses, and prints them.
     *
     * @param all whether to remove named volumes too
     * @return the number of bytes freed
     */
    public static long prune(Invocation invocation, boolean all, List<String> filterTexts) {
        var filters = new ArrayList<>(Filters.of(filterTexts));
        if (all) {
            filters.add(Filters.filter("all", "true"));
        }
        var answer = JsonObject.parse(
                invocation.daemon().json("POST", VOLUMES.part("prune").filters(filters), ""));
        Pruned.print(invocation.console(), "Deleted Volumes:", answer.texts("VolumesDeleted"));
        return answer.number("SpaceReclaimed");
    }

    private static int remove(Invocation invocation) {
        return EachOf.run(invocation.arguments().rest(), name -> {
            invocation.daemon().json("DELETE", VOLUMES.name(name).with("force", invocation.is("force")), "");
            invocation.print(name);
        });
    }
}

package dev.muster.cli.image;

import dev.muster.api.text.JsonValue;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Filters;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.Json;
import dev.muster.cli.output.Inspection;
import dev.muster.cli.output.Prune;
import dev.muster.cli.share.ShareCommands;
import dev.muster.cli.transport.Route;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The commands of {@code muster image}, and those that have a short form. */
public final class ImageCommands {

    static final Route IMAGES = Route.to("/images");

    private ImageCommands() {}

    public static List<Command> commands() {
        return List.of(
                ImageHistory.command(),
                ImageTransfers.importFiles(),
                Command.of(
                        "inspect",
                        "[OPTIONS] IMAGE [IMAGE...]",
                        "Show image details",
                        () -> new Flags().formatWithShorthand(),
                        ImageCommands::inspect),
                ImageTransfers.load(),
                ImageList.command("ls").alias("list"),
                Command.of(
                        "prune",
                        "[OPTIONS]",
                        "Remove unused images from this node",
                        ImageCommands::pruneFlags,
                        ImageCommands::prune),
                ImageTransfers.pull(),
                ImageTransfers.push(),
                remove("rm").alias("remove"),
                ImageTransfers.save(),
                ShareCommands.share(),
                tag(),
                ShareCommands.unshare());
    }

    /** The top-level short forms by name, in the order of help. They are the same commands as in the group. */
    public static Map<String, Supplier<Command>> shortForms() {
        Map<String, Supplier<Command>> commands = new LinkedHashMap<>();
        commands.put("history", ImageHistory::command);
        commands.put("images", () -> ImageList.command("images"));
        commands.put("import", ImageTransfers::importFiles);
        commands.put("load", ImageTransfers::load);
        commands.put("pull", ImageTransfers::pull);
        commands.put("push", ImageTransfers::push);
        commands.put("rmi", () -> remove("rmi"));
        commands.put("save", ImageTransfers::save);
        commands.put("tag", ImageCommands::tag);
        return commands;
    }

    private static void inspect(Invocation invocation) {
        Inspection.print(invocation, "image", name -> IMAGES.name(name).part("json"));
    }

    private static Command tag() {
        return Command.of("tag", "IMAGE NAME[:TAG]", "Add a tag to an image", Flags::none, invocation -> {
            List<String> names = invocation.operands();
            Route route = IMAGES.name(names.getFirst()).part("tag").with("repo", names.getLast());
            invocation.daemon().json("POST", route, "");
        });
    }

    private static Command remove(String name) {
        return Command.of(
                name,
                "[OPTIONS] IMAGE [IMAGE...]",
                "Remove tags, and images that have no other tag",
                () -> new Flags().bool("force", 'f', "Also remove an image that is tagged in several repositories"),
                ImageCommands::remove);
    }

    private static void remove(Invocation invocation) {
        EachOf.run(invocation, name -> {
            Route route = IMAGES.name(name).with("force", invocation.is("force"));
            lines(Json.read(invocation.daemon().json("DELETE", route, "")).items())
                    .forEach(invocation::print);
        });
    }

    private static List<String> lines(List<JsonValue> removed) {
        List<String> lines = new ArrayList<>();
        for (JsonValue each : removed) {
            String untagged = each.text("Untagged");
            lines.add(untagged.isEmpty() ? "Deleted: " + each.text("Deleted") : "Untagged: " + untagged);
        }
        return lines;
    }

    private static Flags pruneFlags() {
        return Prune.flags(new Flags()
                .bool("all", 'a', "Also remove tagged images")
                .bool("shared", "Remove the cluster's unused shared images instead, without waiting a day"));
    }

    private static void prune(Invocation invocation) {
        if (invocation.is("shared")) {
            ShareCommands.prune(invocation);
            return;
        }
        boolean all = invocation.is("all");
        Prune.confirm(
                invocation, "image", " all images on this node " + (all ? "that no task uses." : "without a tag."));
        Prune.printSpace(invocation.console(), prune(invocation, all, invocation.list("filter")));
    }

    /**
     * Removes images that nothing on the node uses, and prints them.
     *
     * @param all whether to remove named images too
     * @return the number of bytes freed
     */
    public static long prune(Invocation invocation, boolean all, List<String> filterTexts) {
        var filters = new ArrayList<>(Filters.of(filterTexts));
        filters.add(Filters.filter("dangling", all ? "false" : "true"));
        var answer = invocation.post(IMAGES.part("prune").filters(filters), "");
        Prune.print(invocation.console(), "Deleted Images:", lines(answer.items("ImagesDeleted")));
        return answer.number("SpaceReclaimed");
    }
}

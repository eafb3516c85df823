package dev.muster.cli.image;

import com.google.protobuf.Timestamp;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.JsonObject;
import dev.muster.cli.output.Bytes;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.output.Row;
import java.util.List;

/** {@code muster history}: the steps in which an image was built. */
final class ImageHistory {

    private static final int MAX_COMMAND = 45;
    private static final Listing LISTING = Listing.columns(
                    "ID",
                    "IMAGE",
                    "CreatedSince",
                    "CREATED",
                    "CreatedBy",
                    "CREATED BY",
                    "Size",
                    "SIZE",
                    "Comment",
                    "COMMENT")
            .also("CreatedAt", "CREATED AT");

    private ImageHistory() {}

    static Command command() {
        return Command.of(
                        "history",
                        "[OPTIONS] IMAGE",
                        "Show how an image was built",
                        ImageHistory::flags,
                        ImageHistory::run)
                .arguments(1, 1);
    }

    private static Flags flags() {
        return new Flags()
                .format()
                .boolTrue("human", 'H', "Print sizes and times in a readable form")
                .bool("no-trunc", "Do not truncate the output")
                .quiet("Show ids only");
    }

    private static int run(Invocation invocation) {
        var route = ImageCommands.IMAGES.name(invocation.arguments().first()).part("history");
        List<JsonObject> steps = JsonObject.parseList(invocation.daemon().json(route.toString()));
        boolean whole = invocation.is("no-trunc");
        if (invocation.is("quiet") && !invocation.arguments().has("format")) {
            steps.forEach(step -> invocation.print(ImageList.id(step.text("Id"), whole)));
            return 0;
        }
        LISTING.print(
                invocation.console(),
                invocation.text("format"),
                steps.stream().map(step -> row(invocation, step, whole)).toList());
        return 0;
    }

    private static Row row(Invocation invocation, JsonObject step, boolean whole) {
        boolean human = invocation.is("human");
        Timestamp created =
                Timestamp.newBuilder().setSeconds(step.number("Created")).build();
        String by = step.text("CreatedBy").replace('\t', ' ');
        return Row.of(
                "ID",
                ImageList.id(step.text("Id"), whole),
                "CreatedSince",
                human ? RelativeTime.ago(created, invocation.console().clock().instant()) : RelativeTime.stamp(created),
                "CreatedAt",
                RelativeTime.stamp(created),
                "CreatedBy",
                whole || by.length() <= MAX_COMMAND ? by : by.substring(0, MAX_COMMAND - 1) + "…",
                "Size",
                human ? Bytes.onDisk(step.number("Size")) : String.valueOf(step.number("Size")),
                "Comment",
                step.text("Comment"));
    }
}

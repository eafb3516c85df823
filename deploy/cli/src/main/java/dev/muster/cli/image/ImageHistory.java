package dev.muster.cli.image;

import com.google.protobuf.Timestamp;
import dev.muster.api.text.JsonValue;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.output.Row;
import dev.muster.host.SizeText;
import java.util.List;

/** {@code muster history}: the steps in which an image was built. */
final class ImageHistory {

    private static final int MAX_COMMAND = 45;
    private static final Listing LISTING = Listing.columns(
                    "ID=IMAGE", "CreatedSince=CREATED", "CreatedBy=CREATED BY", "Size", "Comment")
            .also("CreatedAt=CREATED AT");

    private ImageHistory() {}

    static Command command() {
        return Command.of(
                "history", "[OPTIONS] IMAGE", "Show how an image was built", ImageHistory::flags, ImageHistory::run);
    }

    private static Flags flags() {
        return new Flags()
                .format()
                .boolTrue("human", 'H', "Print sizes and times in a human-readable format")
                .bool("no-trunc", "Do not truncate the output")
                .quiet("Show only IDs");
    }

    private static void run(Invocation invocation) {
        var route = ImageCommands.IMAGES.name(invocation.first()).part("history");
        List<JsonValue> steps = invocation.get(route).items();
        boolean whole = invocation.is("no-trunc");
        LISTING.list(
                invocation,
                "",
                steps,
                step -> ImageList.id(step.text("Id"), whole),
                step -> row(invocation, step, whole));
    }

    private static Row row(Invocation invocation, JsonValue step, boolean whole) {
        boolean human = invocation.is("human");
        Timestamp created =
                Timestamp.newBuilder().setSeconds(step.number("Created")).build();
        String by = step.text("CreatedBy").replace('\t', ' ');
        return Row.of(
                "ID",
                ImageList.id(step.text("Id"), whole),
                "CreatedSince",
                human ? RelativeTime.ago(created, invocation.now()) : RelativeTime.stamp(created),
                "CreatedAt",
                RelativeTime.stamp(created),
                "CreatedBy",
                whole || by.length() <= MAX_COMMAND ? by : by.substring(0, MAX_COMMAND - 1) + "…",
                "Size",
                human ? SizeText.onDisk(step.number("Size")) : String.valueOf(step.number("Size")),
                "Comment",
                step.text("Comment"));
    }
}

package dev.muster.cli.image;

import com.google.protobuf.Timestamp;
import dev.muster.api.text.JsonValue;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Filters;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.output.Row;
import dev.muster.cli.output.Words;
import dev.muster.cli.settings.ClientSettings;
import dev.muster.cli.share.SharedList;
import dev.muster.host.SizeText;
import java.util.ArrayList;
import java.util.List;

/** {@code muster images}: a line for each name of an image. */
final class ImageList {

    private static final String NONE = "<none>";
    private static final Listing NAMES = Listing.columns("Repository", "Tag");

    private ImageList() {}

    static Command command(String name) {
        return Command.of(name, "[OPTIONS] [REPOSITORY[:TAG]]", "List images", ImageList::flags, ImageList::run);
    }

    private static Flags flags() {
        return new Flags()
                .bool("all", 'a', "Show all images. This is the default: Muster has no intermediate images")
                .bool("digests", "Show digests")
                .filter()
                .format()
                .bool("no-trunc", "Do not truncate the output")
                .quiet("Show only IDs, or names with --shared")
                .bool("shared", "List the cluster's shared images, instead of this node's images");
    }

    private static void run(Invocation invocation) {
        if (invocation.is("shared")) {
            SharedList.run(invocation);
            return;
        }
        var texts = new ArrayList<>(invocation.list("filter"));
        invocation.operands().forEach(name -> texts.add("reference=" + name));
        var route = ImageCommands.IMAGES
                .part("json")
                .with("all", invocation.is("all"))
                .filters(Filters.of(texts));
        List<JsonValue> images = invocation.get(route).items();
        boolean whole = invocation.is("no-trunc");
        if (Listing.isQuiet(invocation)) {
            images.forEach(image -> invocation.print(id(image.text("Id"), whole)));
            return;
        }
        List<Row> rows = new ArrayList<>();
        for (JsonValue image : images) {
            names(image).forEach(name -> rows.add(row(invocation, image, name, whole)));
        }
        (invocation.is("digests") ? NAMES.with("Digest") : NAMES)
                .with("ID=IMAGE ID", "CreatedSince=CREATED", "Size")
                .print(invocation.console(), ClientSettings.format(invocation, "imagesFormat"), rows);
    }

    /**
     * An image id for a table.
     *
     * @param whole whether to show the full id, with its algorithm prefix
     */
    static String id(String id, boolean whole) {
        return whole ? id : Words.shortId(id.substring(id.indexOf(':') + 1));
    }

    /** The name in one line of the table. */
    private record Name(String repository, String tag, String digest) {}

    private static List<Name> names(JsonValue image) {
        List<Name> names = new ArrayList<>();
        List<String> digests = image.texts("RepoDigests");
        for (String name : image.texts("RepoTags")) {
            int colon = name.lastIndexOf(':');
            String repository = name.substring(0, colon);
            boolean known = digests.contains(repository + "@" + image.text("Id"));
            names.add(new Name(repository, name.substring(colon + 1), known ? image.text("Id") : NONE));
        }
        if (names.isEmpty()) {
            digests.forEach(name -> names.add(
                    new Name(name.substring(0, name.indexOf('@')), NONE, name.substring(name.indexOf('@') + 1))));
        }
        return names.isEmpty() ? List.of(new Name(NONE, NONE, NONE)) : names;
    }

    private static Row row(Invocation invocation, JsonValue image, Name name, boolean whole) {
        Timestamp created =
                Timestamp.newBuilder().setSeconds(image.number("Created")).build();
        return Row.of(
                        "Repository", name.repository(),
                        "Tag", name.tag(),
                        "Digest", name.digest(),
                        "ID", id(image.text("Id"), whole),
                        "CreatedSince", RelativeTime.ago(created, invocation.now()),
                        "CreatedAt", RelativeTime.stamp(created),
                        "Size", SizeText.onDisk(image.number("Size")))
                .withLabels(image.textMap("Labels"));
    }
}

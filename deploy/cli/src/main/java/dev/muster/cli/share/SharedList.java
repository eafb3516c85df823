package dev.muster.cli.share;

import com.google.protobuf.Timestamp;
import dev.muster.api.Blob;
import dev.muster.api.ListSharedImagesRequest;
import dev.muster.api.ListSharedImagesResponse;
import dev.muster.api.SharedImage;
import dev.muster.api.SharedName;
import dev.muster.api.call.ImageCalls;
import dev.muster.api.image.ImageReference;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Filters;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.output.Row;
import dev.muster.cli.output.Words;
import dev.muster.host.SizeText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code muster image ls --shared}: a line for each shared name, then one for each image that has no name. */
public final class SharedList {

    private static final String NONE = "<none>";

    private SharedList() {}

    private record Line(ListSharedImagesResponse.Entry entry, SharedName shared) {

        Optional<ImageReference> reference() {
            return ImageReference.find(shared.getId());
        }

        String name() {
            return reference().map(ImageReference::familiar).orElse(NONE);
        }

        Timestamp sharedAt() {
            return shared.hasSharedAt()
                    ? shared.getSharedAt()
                    : entry.getImage().getMeta().getCreatedAt();
        }
    }

    public static void run(Invocation invocation) {
        Predicate<Line> wanted = filter(invocation);
        var list = invocation.call(ImageCalls.listSharedImages(), ListSharedImagesRequest.getDefaultInstance());
        List<Line> lines = list.getEntriesList().stream()
                .flatMap(entry -> (entry.getNamesCount() == 0
                                ? Stream.of(SharedName.getDefaultInstance())
                                : entry.getNamesList().stream())
                        .map(name -> new Line(entry, name)))
                .filter(wanted)
                .sorted(Comparator.comparing((Line line) -> line.reference().isEmpty())
                        .thenComparing(Line::name)
                        .thenComparingLong(line -> -line.sharedAt().getSeconds()))
                .toList();
        if (Listing.isQuiet(invocation)) {
            lines.stream()
                    .filter(line -> line.reference().isPresent())
                    .map(Line::name)
                    .forEach(invocation::print);
            return;
        }
        Listing.columns("Name", "ID=DIGEST", "Platforms", "Size")
                .with("SharedSince=SHARED", "Copies", "UsedBy=USED BY")
                .also("SharedAt=SHARED AT", "SharedBy=SHARED BY")
                .print(
                        invocation.console(),
                        invocation.text("format"),
                        lines.stream()
                                .map(line -> row(invocation, line, list.getManagers()))
                                .toList());
        if (lines.stream().anyMatch(line -> line.entry().getImage().getHoldersCount() == 0)) {
            invocation.warn(
                    "WARNING: no manager has the layers of the images that are marked as lost. Share or build them again.");
        }
    }

    private static Predicate<Line> filter(Invocation invocation) {
        var texts = new ArrayList<>(invocation.list("filter"));
        invocation.operands().forEach(name -> texts.add("reference=" + name));
        return Filters.of(texts).stream()
                .map(filter -> filter.getValuesList().stream()
                        .map(value -> condition(filter.getKey(), value))
                        .reduce(_ -> false, Predicate::or))
                .reduce(_ -> true, Predicate::and);
    }

    private static Predicate<Line> condition(String key, String value) {
        if (key.equals("dangling") && value.matches("true|false")) {
            return line -> line.reference().isEmpty() == value.equals("true");
        }
        if (!key.equals("reference")) {
            throw new CommandFailure("invalid filter '" + key + "=" + value
                    + "': valid filters for shared images are reference=PATTERN and dangling=true|false");
        }
        var pattern = Pattern.compile(
                Stream.of(value.split("\\*+", -1)).map(Pattern::quote).collect(Collectors.joining("[^/]*")));
        return line -> line.reference().stream()
                .flatMap(name -> Stream.of(name.familiar(), name.familiarName(), name.toString(), name.name()))
                .anyMatch(pattern.asMatchPredicate());
    }

    private static Row row(Invocation invocation, Line line, int managers) {
        var entry = line.entry();
        SharedImage image = entry.getImage();
        String digest = image.getId();
        boolean whole = invocation.is("no-trunc") || invocation.is("digests");
        var platforms = image.getPlatformsList().stream().map(each -> each.getOs() + "/" + each.getArchitecture());
        var users = Stream.concat(
                entry.getServicesList().stream(),
                entry.getKeptForList().stream().map(name -> name + " (rollback)"));
        String state = image.getHoldersCount() == 0 ? " (lost)" : entry.getCopies() == 0 ? " (unavailable)" : "";
        long bytes = image.getBlobsList().stream().mapToLong(Blob::getSize).sum();
        return Row.of(
                        "Name", line.name(),
                        "Repository",
                                line.reference()
                                        .map(ImageReference::familiarName)
                                        .orElse(NONE),
                        "Tag", line.reference().flatMap(ImageReference::tag).orElse(NONE),
                        "ID", whole ? digest : Words.shortId(digest.substring(digest.indexOf(':') + 1)),
                        "Digest", digest,
                        "Platforms", platforms.collect(Collectors.joining(",")),
                        "Size", SizeText.onDisk(bytes),
                        "SharedSince", RelativeTime.ago(line.sharedAt(), invocation.now()),
                        "SharedAt", RelativeTime.stamp(line.sharedAt()),
                        "SharedBy", line.shared().getSharedBy(),
                        "Copies", entry.getCopies() + "/" + managers + state,
                        "UsedBy", users.collect(Collectors.joining(", ")))
                .number("Size", bytes)
                .time("SharedAt", line.sharedAt())
                .time("SharedSince", line.sharedAt())
                .number("Copies", entry.getCopies())
                .number("Managers", managers);
    }
}

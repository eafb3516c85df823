package dev.muster.manager.dashboard.view.image;

import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.SharedImage;
import dev.muster.api.Timestamps;
import dev.muster.api.image.ImageReference;
import dev.muster.host.SizeText;
import dev.muster.manager.dashboard.view.Page;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Problem;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.UsedBy;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.state.query.ImageHealth;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.util.Comparator;
import java.util.List;

/** The shared images: those with problems first, then those with names, then the newest. Pure. */
public record ImagesView(Summary summary, List<Problem> problems, boolean isEmpty, Page<Row> images)
        implements PageView {

    /**
     * One image.
     *
     * @param failures why managers have no copy
     * @param keptFor the services that can roll back to it
     * @param deletion when it is deleted; empty while it is kept
     */
    public record Row(
            String digest,
            List<Name> names,
            String size,
            String platforms,
            Age stored,
            Mark mark,
            String copies,
            List<String> failures,
            UsedBy users,
            UsedBy keptFor,
            String deletion) {
        public String shortDigest() {
            return Words.shortDigests(digest);
        }

        private String text() {
            return String.join(" ", Words.join(names, Name::text), digest, users.text(), keptFor.text());
        }
    }

    public record Name(String text, Age shared, String by) {}

    public static ImagesView of(PageModel model, Query query) {
        var rows = ImageHealth.all(model.state()).stream()
                .map(image -> row(model, image))
                .sorted(Comparator.comparing((Row row) -> !row.mark().isTrouble())
                        .thenComparing(row -> row.names().isEmpty())
                        .thenComparing(row -> row.stored().at(), Comparator.reverseOrder()))
                .toList();
        var problems = model.problems(Topic.SHARED_IMAGE);
        return new ImagesView(
                summary(model, rows).with(problems), problems, rows.isEmpty(), Page.of(rows, Row::text, query));
    }

    private static Summary summary(PageModel model, List<Row> rows) {
        if (rows.isEmpty()) {
            return new Summary(
                    Mark.NEUTRAL,
                    "The cluster has no shared images.",
                    "A shared image is stored on the managers, and runs on any node without a registry.",
                    "images");
        }
        long few = rows.stream().filter(row -> row.mark().isTrouble()).count();
        return new Summary(
                few == 0 ? Mark.OK : Mark.WARN,
                "The cluster has " + Words.count(rows.size(), "shared image", "shared images") + ", "
                        + SizeText.onDisk(ImageHealth.bytes(SharedImages.all(model.state()))) + " in all.",
                few == 0 ? "" : Words.count(few, "has", "have") + " too few copies.",
                "images");
    }

    private static Row row(PageModel model, ImageHealth health) {
        var image = health.image();
        var entry = health.entry();
        return new Row(
                image.getId(),
                entry.getNamesList().stream()
                        .map(name -> new Name(
                                ImageReference.familiar(name.getId()),
                                model.age(name.getSharedAt()),
                                name.getSharedBy()))
                        .toList(),
                SizeText.onDisk(ImageHealth.bytes(List.of(image))),
                Words.join(image.getPlatformsList(), platform -> platform.getOs() + "/" + platform.getArchitecture()),
                model.age(image.getMeta().getCreatedAt()),
                mark(health),
                health.isLost() ? "lost" : entry.getCopies() + " of " + health.managers(),
                image.getCopyFailuresMap().entrySet().stream()
                        .map(one ->
                                NodeName.of(model.state(), one.getKey()) + ": " + Words.shortDigests(one.getValue()))
                        .sorted()
                        .toList(),
                UsedBy.of(entry.getServicesList()),
                UsedBy.of(entry.getKeptForList()),
                health.isKept() ? "" : deletion(model, image));
    }

    private static String deletion(PageModel model, SharedImage image) {
        var since = image.hasUnusedSince() ? Timestamps.instant(image.getUnusedSince()) : model.now();
        var at = since.plus(SharedImages.UNUSED_KEPT);
        return at.isAfter(model.now()) ? "in " + new Age(at, model.now()).ahead() : "soon";
    }

    private static Mark mark(ImageHealth image) {
        if (image.hasMajority()) {
            return Mark.OK;
        }
        return !image.isCurrent() ? Mark.OFF : image.isUnavailable() ? Mark.BAD : Mark.WARN;
    }
}

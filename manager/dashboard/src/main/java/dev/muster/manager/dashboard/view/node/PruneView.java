package dev.muster.manager.dashboard.view.node;

import dev.muster.api.NodeItem;
import dev.muster.api.PruneNodeResponse;
import dev.muster.api.PrunePlan;
import dev.muster.api.image.ImageReference;
import dev.muster.api.node.NodeItems;
import dev.muster.host.SizeText;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.text.Words;
import java.util.List;
import java.util.stream.Stream;

/** The preview of a node's clean-up, or its result. Pure. */
public record PruneView(String title, String note, List<Row> rows) {
    /** An item, with a warning or with what has happened to it. */
    public record Row(String kind, String name, String size, Mark mark, String remark) {}

    public static PruneView of(String host, PrunePlan plan) {
        if (plan.getItemsCount() == 0) {
            return new PruneView(
                    "There is nothing to remove from " + host + ".",
                    "Everything of the selected kinds is in use, or there is nothing.",
                    List.of());
        }
        return new PruneView(
                "Remove " + Words.count(plan.getItemsCount(), "item", "items") + " from " + host + "?",
                "This frees about " + SizeText.onDisk(plan.getBytes()) + "." + shared(plan.getItemsList())
                        + " Items that come into use in the meantime are skipped."
                        + (plan.getMore() > 0 ? " Clean up again for " + plan.getMore() + " more." : ""),
                plan.getItemsList().stream()
                        .map(item -> row(item, Mark.WARN, warning(item)))
                        .toList());
    }

    public static PruneView of(String host, PruneNodeResponse result) {
        return new PruneView(
                Words.count(result.getRemovedCount(), "item is", "items are") + " removed from " + host + ".",
                "This has freed " + SizeText.onDisk(result.getBytes()) + "." + shared(result.getRemovedList())
                        + (result.getSkippedCount() > 0
                                ? " " + Words.count(result.getSkippedCount(), "item was", "items were") + " skipped."
                                : ""),
                Stream.concat(
                                result.getSkippedList().stream()
                                        .map(one -> row(
                                                one.getItem(),
                                                one.getFailed() ? Mark.BAD : Mark.WARN,
                                                "skipped: " + one.getReason())),
                                result.getRemovedList().stream().map(item -> row(item, Mark.OK, "removed")))
                        .toList());
    }

    private static String shared(List<NodeItem> items) {
        return items.stream().anyMatch(item -> item.getKind() == NodeItem.Kind.IMAGE)
                ? " Layers that other images share stay on the disk."
                : "";
    }

    private static String warning(NodeItem item) {
        if (item.getRollbacksCount() > 0) {
            return "a rollback of " + Words.list(item.getRollbacksList()) + " needs it";
        }
        return item.getKind() == NodeItem.Kind.NAMED_VOLUME ? "its data is lost" : "";
    }

    private static Row row(NodeItem item, Mark mark, String remark) {
        String name =
                item.getTagsCount() > 1 ? Words.join(item.getTagsList(), ImageReference::familiar) : item.getName();
        return new Row(NodeItems.kind(item), name, ContentsView.size(item), mark, remark);
    }
}

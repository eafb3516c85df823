package dev.muster.manager.dashboard.view.node;

import dev.muster.api.NodeContents;
import dev.muster.api.NodeItem;
import dev.muster.api.PortConfig;
import dev.muster.api.Timestamps;
import dev.muster.api.node.NodeItems;
import dev.muster.api.text.LetterCase;
import dev.muster.host.SizeText;
import dev.muster.manager.dashboard.view.Facts;
import dev.muster.manager.dashboard.view.Facts.Fact;
import dev.muster.manager.dashboard.view.Images;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** A node's containers, images and volumes, as the node has reported them. Pure. */
public record ContentsView(List<Fact> totals, Age measured, Table containers, Table images, Table volumes) {
    /** For each table, so that the three together stay within the rows of a page. */
    private static final int MAX_ROWS = 30;

    /** The items of one kind, and the number of those that are not shown. */
    public record Table(List<Row> rows, int more) {}

    /**
     * A container, an image or a volume.
     *
     * @param task the id of a container's task; empty for anything else
     * @param use a container's state, or what uses an image or a volume; empty if nothing does
     */
    public record Row(
            String name, String task, Mark mark, String use, String size, String image, String ports, Age age) {}

    /** Shows the items whose names contain the filter. */
    public static ContentsView of(NodeContents contents, String filter, Instant now) {
        var totals = new Facts()
                .add("containers", total(contents.getContainers()) + ", without images and volumes")
                .add("images", total(contents.getImages()) + ", shared layers counted once")
                .add("volumes", total(contents.getVolumes()))
                .add("free on the disk", SizeText.onDisk(contents.getFreeBytes()));
        var tables = new Tables(contents.getItemsList(), LetterCase.lower(filter.strip()), now);
        return new ContentsView(
                totals.list(),
                new Age(Timestamps.instant(contents.getMeasuredAt()), now),
                tables.of(item -> item.getKind() == NodeItem.Kind.CONTAINER, contents.getContainers()),
                tables.of(item -> item.getKind() == NodeItem.Kind.IMAGE, contents.getImages()),
                tables.of(NodeItems::isVolume, contents.getVolumes()));
    }

    private static String total(NodeContents.Total total) {
        return total.getCount() + " with " + SizeText.onDisk(total.getBytes());
    }

    static String size(NodeItem item) {
        return item.hasBytes() ? SizeText.onDisk(item.getBytes()) : "unknown";
    }

    private record Tables(List<NodeItem> items, String filter, Instant now) {
        /** Stand-alone containers come first: the page has listed the tasks already. */
        Table of(Predicate<NodeItem> kind, NodeContents.Total total) {
            List<NodeItem> listed = items.stream().filter(kind).toList();
            List<NodeItem> found = listed.stream()
                    .filter(item -> LetterCase.lower(item.getName()).contains(filter))
                    .sorted(Comparator.comparing(item -> !item.getTaskId().isEmpty()))
                    .toList();
            List<Row> rows = found.stream().limit(MAX_ROWS).map(this::row).toList();
            return new Table(rows, found.size() - rows.size() + total.getCount() - listed.size());
        }

        private Row row(NodeItem item) {
            return new Row(
                    item.getName()
                            + (item.getTagsCount() > 1
                                    ? " and " + Words.count(item.getTagsCount() - 1, "other name", "other names")
                                    : ""),
                    item.getTaskId(),
                    switch (item.getState()) {
                        case "running" -> Mark.OK;
                        case "restarting", "paused" -> Mark.WARN;
                        default -> Mark.OFF;
                    },
                    item.getKind() == NodeItem.Kind.CONTAINER ? item.getState() : use(item),
                    size(item),
                    Images.name(item.getImage()),
                    Words.join(item.getPortsList(), Tables::port),
                    new Age(Timestamps.instant(item.getCreatedAt()), now));
        }

        /** The containers of tasks are named by their slots, each once. */
        private static String use(NodeItem item) {
            var names = item.getUsersList().stream()
                    .map(name -> name.replaceFirst("[.][a-z0-9]{25}$", ""))
                    .distinct()
                    .toList();
            return NodeItems.use(
                    item.toBuilder().clearUsers().addAllUsers(names).build());
        }

        private static String port(PortConfig port) {
            return (port.getHostIp().isEmpty() ? "" : port.getHostIp() + ":") + port.getPublishedPort() + "→"
                    + port.getTargetPort() + "/"
                    + LetterCase.lower(port.getProtocol().name().replace("PROTOCOL_", ""));
        }
    }

    /** The sentence for a node that cannot be asked. */
    public static String failure(String reason) {
        return "The containers, images and volumes cannot be shown. " + Words.sentence(reason);
    }
}

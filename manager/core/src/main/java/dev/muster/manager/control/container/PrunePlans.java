package dev.muster.manager.control.container;

import dev.muster.api.NodeContents;
import dev.muster.api.NodeItem;
import dev.muster.api.PlanPruneRequest;
import dev.muster.api.PrunePlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Decides what a clean-up of a node removes, and how much space that frees. Pure. */
final class PrunePlans {
    /** A person reads the plan, and the audit log names each item. */
    static final int MAX_ITEMS = 100;

    private PrunePlans() {}

    /** An image or a volume is unused too if the plan removes all its containers. Containers come first in a list. */
    static PrunePlan of(NodeContents contents, PlanPruneRequest request) {
        List<NodeItem> unused = new ArrayList<>();
        Set<String> containers = new HashSet<>();
        for (NodeItem item : contents.getItemsList()) {
            boolean released =
                    item.getUsersCount() > 0 && item.getMoreUsers() == 0 && containers.containsAll(item.getUsersList());
            if (request.getKindsList().contains(item.getKind())
                    && (!item.getInUse() || released)
                    && item.getServicesCount() == 0
                    && item.getOperation().isEmpty()
                    && (item.getRollbacksCount() == 0 || request.getRollbacks())) {
                unused.add(item);
                if (item.getKind() == NodeItem.Kind.CONTAINER) {
                    containers.add(item.getName());
                }
            }
        }
        List<NodeItem> items = unused.stream().limit(MAX_ITEMS).toList();
        return PrunePlan.newBuilder()
                .addAllItems(items)
                .setBytes(bytes(items, contents))
                .setMore(unused.size() - items.size())
                .build();
    }

    /** A layer is freed with the last image that has it. */
    private static long bytes(List<NodeItem> items, NodeContents contents) {
        long bytes = 0;
        Map<Integer, Integer> removals = new HashMap<>();
        for (NodeItem item : items) {
            bytes += item.getKind() == NodeItem.Kind.IMAGE ? 0 : item.getBytes();
            for (int position : item.getLayersList()) {
                var layer = contents.getLayers(position);
                bytes += removals.merge(position, 1, Integer::sum) == layer.getImages() ? layer.getBytes() : 0;
            }
        }
        return bytes;
    }
}

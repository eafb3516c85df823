package dev.muster.api.node;

import dev.muster.api.NodeItem;
import dev.muster.api.PruneNodeResponse;
import dev.muster.api.text.LetterCase;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Words for the containers, images and volumes of a node. Pure. */
public final class NodeItems {
    /** In the order of the kinds. */
    private static final List<String> OPTIONS = List.of("containers", "images", "volumes", "named-volumes");

    private NodeItems() {}

    /** Such as {@code named volume}. */
    public static String kind(NodeItem item) {
        return LetterCase.lower(item.getKind().name()).replace('_', ' ');
    }

    /** The kinds that a user has chosen with the options of {@code muster node prune}. */
    public static List<NodeItem.Kind> kinds(Predicate<String> chosen) {
        return IntStream.range(0, OPTIONS.size())
                .filter(number -> chosen.test(OPTIONS.get(number)))
                .mapToObj(NodeItem.Kind::forNumber)
                .toList();
    }

    public static boolean isVolume(NodeItem item) {
        return item.getKind() == NodeItem.Kind.NAMED_VOLUME || item.getKind() == NodeItem.Kind.ANONYMOUS_VOLUME;
    }

    /** What keeps an image or a volume on its node; empty if nothing does. */
    public static String use(NodeItem item) {
        if (item.getUsersCount() > 0) {
            return String.join(", ", item.getUsersList())
                    + (item.getMoreUsers() > 0 ? " and " + item.getMoreUsers() + " more" : "");
        }
        if (item.getServicesCount() > 0) {
            return "service " + String.join(", ", item.getServicesList());
        }
        if (!item.getOperation().isEmpty()) {
            return "the " + item.getOperation();
        }
        if (item.getInUse()) {
            return "a task that is starting";
        }
        return item.getRollbacksCount() > 0 ? "a rollback of " + String.join(", ", item.getRollbacksList()) : "";
    }

    public static PruneNodeResponse.Skipped.Builder skipped(NodeItem item, String reason) {
        return PruneNodeResponse.Skipped.newBuilder().setItem(item).setReason(reason);
    }
}

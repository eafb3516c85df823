package dev.muster.manager.state;

import com.google.protobuf.Message;
import dev.muster.api.Cluster;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.index.AddressIndex;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A part of the state that few changes touch, but whose change needs a full pass. */
public enum TouchedPart {
    /** The settings that users choose for the whole cluster. */
    CLUSTER_SPEC {
        @Override
        boolean differs(@Nullable Message before, @Nullable Message after) {
            return after instanceof Cluster now
                    && !(before instanceof Cluster was && was.getSpec().equals(now.getSpec()));
        }
    },

    /** Which nodes are members, and in which role: a node was removed, or has another role. */
    NODE_RIGHTS {
        @Override
        boolean differs(@Nullable Message before, @Nullable Message after) {
            return before instanceof Node was && !(after instanceof Node now && was.getRole() == now.getRole());
        }
    },

    /** The MTUs of the nodes' links. */
    LINK_MTUS {
        @Override
        boolean differs(@Nullable Message before, @Nullable Message after) {
            return (before instanceof Node || after instanceof Node) && linkMtu(before) != linkMtu(after);
        }
    },

    /** Addresses and ports that were in use, or kept for a node: tasks that wait for one may get it now. */
    FREE_ADDRESSES {
        @Override
        boolean differs(@Nullable Message before, @Nullable Message after) {
            return switch (before == null ? after : before) {
                case Task _ -> before instanceof Task was && gaveUp(was, (Task) after);
                case Node _ ->
                    after == null
                            || !attachments(before).equals(attachments(after))
                            || !AddressIndex.attachments(before).equals(AddressIndex.attachments(after));
                case Service _ ->
                    !(before instanceof Service was
                            && after instanceof Service now
                            && was.getEndpoint().equals(now.getEndpoint())
                            && was.getSpec().equals(now.getSpec())
                            && was.getPendingDelete() == now.getPendingDelete());
                case Network _ ->
                    !(before instanceof Network was
                            && after instanceof Network now
                            && withoutCursor(was).equals(withoutCursor(now)));
                case Cluster _ -> true;
                case null, default -> false;
            };
        }
    };

    /**
     * Whether this part may differ between two versions of an object; a version is null if the object does not exist.
     */
    abstract boolean differs(@Nullable Message before, @Nullable Message after);

    /** A task with a node needs no second address there, unless its node is new in the network. */
    private static boolean gaveUp(Task before, @Nullable Task after) {
        return before.getNetworksCount() > 0
                && !TaskStates.ended(before)
                && (after == null || TaskStates.ended(after) || TaskStates.holds(before) != TaskStates.holds(after));
    }

    private static int linkMtu(@Nullable Message node) {
        return node instanceof Node found ? found.getDescription().getNetwork().getLinkMtu() : 0;
    }

    private static List<?> attachments(@Nullable Message node) {
        return node instanceof Node found ? found.getAttachmentsList() : List.of();
    }

    private static Network withoutCursor(Network network) {
        return network.toBuilder().clearMeta().clearAddressCursor().build();
    }
}

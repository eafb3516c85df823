package dev.muster.node.member;

import dev.muster.api.GetNodeRequest;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.UpdateNodeRequest;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.request.ControlFailure;
import java.time.Duration;

/**
 * Gives up the role of a manager, so that the other managers do not need its vote any more. If too few managers answer, it only writes
 * that to the log. Blocks for seconds.
 */
final class SelfDemotion {
    private static final System.Logger LOG = System.getLogger(SelfDemotion.class.getName());

    /** Leaving the Raft group takes at most one leadership transfer and one change of the group. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private SelfDemotion() {}

    static void demote(Control control, String nodeId, RoleSwitcher role) {
        try {
            Node node = control.nodes()
                    .get(GetNodeRequest.newBuilder().setId(nodeId).build())
                    .getNode();
            control.nodes()
                    .update(UpdateNodeRequest.newBuilder()
                            .setId(node.getId())
                            .setVersion(node.getMeta().getVersion())
                            .setSpec(node.getSpec().toBuilder().setRole(NodeRole.ROLE_WORKER))
                            .build());
        } catch (ControlFailure e) {
            LOG.log(System.Logger.Level.WARNING, "leaving without telling the other managers: {0}", e.text());
            return;
        }
        if (!role.await(NodeRole.ROLE_WORKER, TIMEOUT)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "leaving, although this manager still counts toward the other managers' majority");
        }
    }
}

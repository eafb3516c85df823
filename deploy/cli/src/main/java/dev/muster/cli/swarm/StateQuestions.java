package dev.muster.cli.swarm;

import dev.muster.api.LocalNodeState;
import dev.muster.api.Peer;
import dev.muster.cli.command.Consent;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import java.util.List;

/** What a person is asked before the cluster's state is replaced or deleted. Nothing here needs a quorum. */
final class StateQuestions {
    private StateQuestions() {}

    static void askToForceNewCluster(Invocation invocation) {
        if (!Consent.isNeeded(invocation)) {
            return;
        }
        var self = Queries.self(invocation.daemon());
        var others = self.getRemoteManagersList().stream()
                .filter(peer -> !peer.getNodeId().equals(self.getNodeId()))
                .map(Peer::getAddress)
                .toList();
        if (self.getState() == LocalNodeState.LOCAL_INACTIVE || (others.isEmpty() && self.getManagers() == 1)) {
            return;
        }
        Consent.require(
                invocation,
                List.of(
                        self.getHostname() + " becomes the only manager. The other managers"
                                + (others.isEmpty() ? "" : " (" + String.join(", ", others) + ")")
                                + " are taken out, and become workers if they return.",
                        "Changes that only they have are lost: deploys, secrets and records of volumes that "
                                + self.getHostname() + " has missed. So are shared images that only they have.",
                        "If most managers can come back, start them instead: that loses nothing."),
                "Force a new cluster?");
    }

    /** @param state such as {@code the state of 3 hours ago} */
    static void askToRestore(Invocation invocation, String state) {
        var self = Queries.self(invocation.daemon());
        // The daemon refuses a node that is in a cluster.
        if (self.getState() == LocalNodeState.LOCAL_INACTIVE) {
            Consent.require(
                    invocation,
                    List.of(
                            self.getHostname() + " becomes the only manager of a cluster with " + state + ".",
                            "Later changes of services, secrets and configs are lost. After `muster swarm confirm`, nodes stop the"
                                    + " tasks that this state does not have. The data in volumes stays as it is."),
                    "Restore the cluster?");
        }
    }

    static void askToLeave(Invocation invocation) {
        if (!invocation.is("force") || !Consent.isNeeded(invocation)) {
            return;
        }
        var self = Queries.self(invocation.daemon());
        if (self.getManagers() == 1) {
            Consent.require(
                    invocation,
                    List.of(
                            self.getHostname()
                                    + " is the only manager. Leaving deletes the cluster's state: all services,"
                                    + " secrets and configs. Its saved copies stay, but may be six hours old. To save it now: muster swarm backup FILE"),
                    "Delete the cluster?");
        }
    }
}

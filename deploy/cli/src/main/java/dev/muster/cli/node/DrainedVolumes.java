package dev.muster.cli.node;

import dev.muster.api.LeavingWarnings;
import dev.muster.api.ListStorageRequest;
import dev.muster.api.MoveNodeVolumesRequest;
import dev.muster.api.Node;
import dev.muster.api.call.StorageCalls;
import dev.muster.api.text.ShownText;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Consent;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.progress.StorageProgress;
import dev.muster.cli.transport.DaemonFailure;
import java.util.List;

/** The volumes of a node that is drained or removed. */
final class DrainedVolumes {
    private DrainedVolumes() {}

    /** While the node is still active, so that tasks run during the copy, and can start there again if it fails. */
    static void move(Invocation invocation, String nodeId) {
        try {
            StorageProgress.await(
                    invocation,
                    invocation.call(
                            StorageCalls.moveNodeVolumes(),
                            MoveNodeVolumesRequest.newBuilder().setNode(nodeId).build()),
                    false);
        } catch (CommandFailure failure) {
            throw new CommandFailure(failure.getMessage() + "\nThe node was not changed.");
        }
    }

    /** Says that tasks will wait for their data. */
    static void warn(Invocation invocation, Node node, String name) {
        try {
            var left = invocation.call(
                    StorageCalls.moveNodeVolumes(),
                    MoveNodeVolumesRequest.newBuilder()
                            .setNode(node.getId())
                            .setDryRun(true)
                            .build());
            if (left.getOperationsCount() + left.getRefusalsCount() > 0) {
                invocation.warn("Tasks are waiting for their volumes on " + name
                        + ". To move the volumes, run: muster node update --availability drain --move-volumes "
                        + name);
            }
        } catch (DaemonFailure failure) {
            invocation.warn("Cannot tell whether tasks are waiting for their volumes on " + name + ": "
                    + failure.daemonMessage());
        }
    }

    /** Says which tasks wait for volumes that cannot move. */
    static List<String> unmovable(Invocation invocation, String name) {
        return warnings(invocation, name).getDrainList();
    }

    /** Says what becomes of the node's data, if it has any. A person is asked. */
    static void warnOfRemoval(Invocation invocation, String name) {
        var lines = warnings(invocation, name).getRemovalList();
        if (!lines.isEmpty() && Consent.isNeeded(invocation)) {
            Consent.require(invocation, lines, "Remove " + name + "?");
        } else {
            lines.forEach(text -> invocation.warn(ShownText.line(text)));
        }
    }

    private static LeavingWarnings warnings(Invocation invocation, String name) {
        var request = ListStorageRequest.newBuilder()
                .setLeavingNode(NodeNames.get(invocation, name).getId());
        return invocation.call(StorageCalls.listStorage(), request.build()).getLeaving();
    }
}

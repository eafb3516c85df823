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
import java.util.Optional;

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
        } catch (DaemonFailure _) {
            // A manager of an earlier version does not know the call.
            if (node.getDescription().getVolumesCount() > 0) {
                invocation.warn("The volumes on " + name + " stay there, and tasks that use them may wait.");
            }
        }
    }

    /** To be asked before the drain, which sends these tasks elsewhere. */
    static List<String> startingEmpty(Invocation invocation, String name) {
        return warnings(invocation, name)
                .orElse(LeavingWarnings.getDefaultInstance())
                .getDrainList();
    }

    /** Says what becomes of the node's data, if it has any. A person is asked. */
    static void warnOfRemoval(Invocation invocation, String name) {
        var lines = warnings(invocation, name)
                .<List<String>>map(LeavingWarnings::getRemovalList)
                .orElseGet(() -> reportedVolumes(invocation, name));
        if (!lines.isEmpty() && Consent.isNeeded(invocation)) {
            Consent.require(invocation, lines, "Remove " + name + "?");
        } else {
            lines.forEach(text -> invocation.warn(ShownText.line(text)));
        }
    }

    private static List<String> reportedVolumes(Invocation invocation, String name) {
        try {
            var volumes = NodeNames.get(invocation, name).getDescription().getVolumesList();
            return volumes.isEmpty()
                    ? List.of()
                    : List.of(name + " has data in the volumes " + String.join(", ", volumes)
                            + ". Tasks that still use it will wait, or start with empty volumes");
        } catch (DaemonFailure _) {
            // The removal fails in the same way, and says so.
            return List.of();
        }
    }

    /** Empty if the manager is of an earlier version, or knows no such node. */
    private static Optional<LeavingWarnings> warnings(Invocation invocation, String name) {
        try {
            var request = ListStorageRequest.newBuilder()
                    .setLeavingNode(NodeNames.get(invocation, name).getId());
            var storage = invocation.call(StorageCalls.listStorage(), request.build());
            return storage.hasLeaving() ? Optional.of(storage.getLeaving()) : Optional.empty();
        } catch (DaemonFailure _) {
            return Optional.empty();
        }
    }
}

package dev.muster.cli.swarm;

import dev.muster.api.GetUnlockKeyRequest;
import dev.muster.api.LocalNodeState;
import dev.muster.api.Node;
import dev.muster.api.UnlockRequest;
import dev.muster.api.UpdateClusterRequest;
import dev.muster.api.UpdateClusterResponse;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.command.ReadModifyWrite;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.node.UnreachableManagers;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.UnreachableFailure;
import java.util.List;
import java.util.stream.Collectors;

/** {@code swarm unlock} and {@code swarm unlock-key}. */
final class SwarmLock {

    private SwarmLock() {}

    static Flags keyFlags() {
        return new Flags()
                .quiet("Show the key only")
                .bool("rotate", "Create a new key; managers that are unreachable now still need the old one");
    }

    static void unlock(Invocation invocation) {
        var info = Queries.self(invocation.daemon());
        if (info.getState() == LocalNodeState.LOCAL_INACTIVE) {
            throw new CommandFailure("this node is not part of a swarm");
        }
        if (info.getState() != LocalNodeState.LOCAL_LOCKED) {
            throw new CommandFailure("swarm is not locked");
        }
        var key = invocation.askSecret("key", "Enter unlock key: ");
        var request = UnlockRequest.newBuilder().setKey(key).build();
        invocation.call(NodeCalls.unlock(), request);
    }

    static void key(Invocation invocation) {
        boolean quiet = invocation.is("quiet");
        if (invocation.is("rotate")) {
            ReadModifyWrite.make(() -> rotate(invocation));
            if (!quiet) {
                // A manager that has just gone down is not yet known as unreachable, so no warning would name it.
                invocation.print(
                        "Successfully rotated manager unlock key. A manager that was unreachable needs the old one"
                                + " when it comes back.\n");
            }
            warnOfManagersWithOldKey(invocation);
        }
        String key = invocation.is("rotate") ? readNew(invocation) : read(invocation);
        if (key.isEmpty()) {
            throw new CommandFailure("no unlock key is set");
        }
        invocation.print(quiet ? key : text(key));
    }

    private static UpdateClusterResponse rotate(Invocation invocation) {
        var cluster = Queries.cluster(invocation);
        if (!cluster.getSpec().getAutolock()) {
            throw new CommandFailure("cannot rotate because autolock is not turned on");
        }
        return SwarmUpdate.send(
                invocation, cluster, UpdateClusterRequest.newBuilder().setRotateUnlockKey(true));
    }

    /** A manager that is down needs the old key once more. It gets the new key after it was unlocked. */
    private static void warnOfManagersWithOldKey(Invocation invocation) {
        List<Node> unreachable = UnreachableManagers.known(invocation);
        if (!unreachable.isEmpty()) {
            String names = unreachable.stream()
                    .map(node -> node.getDescription().getHostname() + " (" + node.getId() + ")")
                    .collect(Collectors.joining(", "));
            invocation.warn("WARNING: keep the old key too. These managers do not respond, and need it when they"
                    + " come back: " + names);
        }
    }

    /** Prints the key that was just made, with instructions. */
    static void show(Invocation invocation) {
        invocation.print(text(readNew(invocation)));
    }

    private static String readNew(Invocation invocation) {
        try {
            return read(invocation);
        } catch (DaemonFailure | UnreachableFailure failure) {
            throw new CommandFailure("managers are locked with a new key, but it could not be read: "
                    + failure.getMessage() + "\nRun 'muster swarm unlock-key' before any manager restarts.");
        }
    }

    private static String read(Invocation invocation) {
        var request = GetUnlockKeyRequest.getDefaultInstance();
        return invocation.call(ControlCalls.getUnlockKey(), request).getUnlockKey();
    }

    private static String text(String key) {
        return "A manager that was restarted is locked. To unlock it, run 'muster swarm unlock' there and enter this"
                + " key:\n\n    " + key
                + "\n\nKeep the key in a password manager: without it, a restarted manager cannot be unlocked.\n";
    }
}

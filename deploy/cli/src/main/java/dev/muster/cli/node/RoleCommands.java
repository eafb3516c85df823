package dev.muster.cli.node;

import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.UpdateNodeRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.text.LetterCase;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.ReadModifyWrite;

/** {@code node promote} and {@code node demote}: set a node's desired role. The cluster then changes the role. */
public final class RoleCommands {
    private RoleCommands() {}

    static void promote(Invocation invocation) {
        EachOf.run(invocation, name -> {
            Node before = change(invocation, name, NodeRole.ROLE_MANAGER);
            invocation.print(
                    before.getSpec().getRole() == NodeRole.ROLE_MANAGER
                            ? "Node " + before.getId() + " is already a manager."
                            : "Node " + name + " promoted to a manager in the swarm.");
        });
    }

    static void demote(Invocation invocation) {
        EachOf.run(invocation, name -> {
            Node before = change(invocation, name, NodeRole.ROLE_WORKER);
            invocation.print(
                    before.getSpec().getRole() == NodeRole.ROLE_WORKER
                            ? "Node " + before.getId() + " is already a worker."
                            : "Manager " + name + " demoted in the swarm.");
        });
    }

    public static NodeRole role(String word) {
        return switch (LetterCase.lower(word)) {
            case "worker" -> NodeRole.ROLE_WORKER;
            case "manager" -> NodeRole.ROLE_MANAGER;
            default -> throw new CommandFailure("invalid role \"" + word + "\", only worker and manager are supported");
        };
    }

    /** Sets the desired role, and returns the node as it was before. */
    private static Node change(Invocation invocation, String name, NodeRole role) {
        return ReadModifyWrite.make(() -> {
            Node node = NodeNames.get(invocation, name);
            if (node.getSpec().getRole() != role) {
                var request = UpdateNodeRequest.newBuilder()
                        .setId(node.getId())
                        .setVersion(node.getMeta().getVersion())
                        .setSpec(node.getSpec().toBuilder().setRole(role))
                        .build();
                invocation.call(ControlCalls.updateNode(), request);
            }
            return node;
        });
    }
}

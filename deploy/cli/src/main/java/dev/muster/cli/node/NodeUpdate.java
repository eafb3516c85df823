package dev.muster.cli.node;

import dev.muster.api.Availability;
import dev.muster.api.Node;
import dev.muster.api.NodeSpec;
import dev.muster.api.UpdateNodeRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.text.ShownText;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.ExitCodes;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.ReadModifyWrite;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.progress.NodeWait;
import dev.muster.cli.progress.StackProgress;
import dev.muster.cli.value.Pairs;
import dev.muster.stack.grammar.GoDuration;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** {@code node update}. */
final class NodeUpdate {
    private NodeUpdate() {}

    static Command command() {
        return Command.of("update", "[OPTIONS] NODE", "Change a node", NodeUpdate::flags, NodeUpdate::run)
                .exits(ExitCodes.of(1)
                        .with(StackProgress.TIMEOUT, "the --timeout has expired; the node keeps its new availability")
                        .with(StackProgress.INTERRUPTED, "Ctrl-C ended the wait; the node keeps its new availability"));
    }

    private static Flags flags() {
        return new Flags()
                .text("availability", "active, pause or drain")
                .boolTrue(
                        "detach",
                        'd',
                        "Return immediately (default); --detach=false waits until a drained host can be switched off, or the tasks of an active one run")
                .list("label-add", "Add or update labels: KEY=VALUE")
                .list("label-rm", "Remove labels")
                .bool("move-volumes", "Before a drain, move the volumes of its services to other nodes")
                .text("role", "worker or manager")
                .duration("timeout", "10m", "Maximum time to wait; 0 for no limit (implies --detach=false)");
    }

    private static void run(Invocation invocation) {
        String name = invocation.first();
        var availability = invocation.arguments().find("availability").map(NodeCommands::availability);
        boolean drains = availability.equals(Optional.of(Availability.AVAILABILITY_DRAIN));
        if (invocation.is("move-volumes") && !drains) {
            throw new CommandFailure("--move-volumes needs --availability drain");
        }
        var timeout = timeout(invocation, availability);
        if (invocation.is("move-volumes")) {
            // Wrong flags are refused before anything moves.
            DrainedVolumes.move(
                    invocation,
                    changed(invocation, NodeNames.get(invocation, name)).getId());
        }
        List<String> unmovable = drains ? DrainedVolumes.unmovable(invocation, name) : List.of();
        var node = ReadModifyWrite.make(() -> invocation.call(
                        ControlCalls.updateNode(), changed(invocation, NodeNames.get(invocation, name))))
                .getNode();
        invocation.print(name);

        unmovable.forEach(text -> invocation.warn(ShownText.line(text)));
        var wait = new NodeWait(invocation, node, name);
        if (timeout.isPresent()) {
            wait.await(timeout.get());
        } else if (drains) {
            wait.warnOfHeldTasks();
            DrainedVolumes.warn(invocation, node, name);
        }
    }

    /** Empty if the command does not wait. */
    private static Optional<Duration> timeout(Invocation invocation, Optional<Availability> availability) {
        if (invocation.has("timeout") && invocation.has("detach") && invocation.is("detach")) {
            throw new CommandFailure("--timeout and --detach cannot be combined");
        }
        if (invocation.is("detach") && !invocation.has("timeout")) {
            return Optional.empty();
        }
        if (availability.filter(one -> one != Availability.AVAILABILITY_PAUSE).isEmpty()) {
            throw new CommandFailure("--detach=false and --timeout need --availability drain or active");
        }
        var timeout = GoDuration.parse(invocation.text("timeout"));
        if (timeout.isNegative()) {
            throw new CommandFailure("--timeout must not be negative");
        }
        return Optional.of(timeout);
    }

    private static UpdateNodeRequest changed(Invocation invocation, Node node) {
        NodeSpec.Builder spec = node.getSpec().toBuilder();
        invocation
                .arguments()
                .find("availability")
                .ifPresent(word -> spec.setAvailability(NodeCommands.availability(word)));
        invocation.arguments().find("role").ifPresent(word -> spec.setRole(RoleCommands.role(word)));
        spec.getAnnotationsBuilder().putAllLabels(Pairs.map(invocation.list("label-add")));
        for (String key : invocation.list("label-rm")) {
            if (!spec.getAnnotations().containsLabels(key)) {
                throw new CommandFailure("key " + key + " doesn't exist in node's labels");
            }
            spec.getAnnotationsBuilder().removeLabels(key);
        }
        return UpdateNodeRequest.newBuilder()
                .setId(node.getId())
                .setVersion(node.getMeta().getVersion())
                .setSpec(spec)
                .build();
    }
}

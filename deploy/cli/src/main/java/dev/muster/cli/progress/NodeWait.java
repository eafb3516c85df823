package dev.muster.cli.progress;

import dev.muster.api.Availability;
import dev.muster.api.GetNodeProgressRequest;
import dev.muster.api.GetNodeProgressResponse;
import dev.muster.api.Node;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.text.ShownText;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.output.Words;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.UnreachableFailure;
import dev.muster.host.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Waits until a drained host can be switched off, or an active one works again. Runs on the calling thread. */
public final class NodeWait {
    private final Invocation invocation;
    private final Node node;
    private final String name;

    /** The node is as the managers have stored it with its new availability. */
    public NodeWait(Invocation invocation, Node node, String name) {
        this.invocation = invocation;
        this.node = node;
        this.name = name;
    }

    /** For a drain that is not waited for: says which tasks stay until another member is back. */
    public void warnOfHeldTasks() {
        try {
            progress().getWaitsList().stream()
                    .filter(GetNodeProgressResponse.Wait::getUnlimited)
                    .forEach(wait -> invocation.warn(
                            ShownText.line(wait.getName() + " keeps running on " + name + ", and " + wait.getText())));
        } catch (DaemonFailure failure) {
            invocation.warn("Cannot tell whether tasks keep running on " + name + ": " + failure.daemonMessage());
        }
    }

    /** A timeout of zero means no limit. */
    public void await(Duration timeout) {
        var command = "muster node ps " + name;
        var nanos = invocation.console().nanos();
        long began = nanos.getAsLong();
        try (var _ = new InterruptMessage(invocation, false, command, StackProgress.INTERRUPTED)) {
            new Watch(invocation, false).started().until(() -> {
                var progress = progress();
                if (progress.getAvailability() != node.getSpec().getAvailability()) {
                    throw new CommandFailure("the availability of " + name + " was changed to "
                            + Words.availability(progress.getAvailability()) + " meanwhile");
                }
                var lines = lines(progress);
                if (lines.isEmpty()) {
                    progress.getWarningsList().forEach(text -> invocation.warn(ShownText.line(text)));
                    return new View(
                            lines,
                            true,
                            Optional.of(new View.End.Done(
                                    name + (drains() ? " can be switched off" : " is ready, and its tasks run"))));
                }
                if (timeout.isPositive() && nanos.getAsLong() - began >= timeout.toNanos()) {
                    throw new CommandFailure(late(timeout, lines), StackProgress.TIMEOUT);
                }
                return new View(lines, false, Optional.empty());
            });
        } catch (DaemonFailure | UnreachableFailure failure) {
            throw new CommandFailure(Watch.lostContact(failure, command));
        }
    }

    private boolean drains() {
        return node.getSpec().getAvailability() == Availability.AVAILABILITY_DRAIN;
    }

    private GetNodeProgressResponse progress() {
        var request = GetNodeProgressRequest.newBuilder()
                .setId(node.getId())
                .setSince(node.getMeta().getUpdatedAt());
        return invocation.call(ControlCalls.getNodeProgress(), request.build());
    }

    private static List<View.Line> lines(GetNodeProgressResponse progress) {
        var lines = new ArrayList<View.Line>();
        progress.getWaitsList().forEach(wait -> lines.add(new View.Line(wait.getName(), wait.getText())));
        if (progress.getMoreWaits() > 0) {
            lines.add(new View.Line("others", Integer.toString(progress.getMoreWaits())));
        }
        return lines;
    }

    private String late(Duration timeout, List<View.Line> lines) {
        var after = " after " + DurationText.compact(timeout) + ".";
        return lines.stream()
                .map(line -> "\n" + ShownText.line(line.title() + ": " + line.text()))
                .collect(Collectors.joining(
                        "",
                        drains()
                                ? name + " cannot be switched off safely" + after
                                        + " The drain continues in the cluster."
                                : name + " is active, but does not work fully" + after,
                        ""));
    }
}

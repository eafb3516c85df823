package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Listening;
import dev.muster.api.PortProtocol;
import dev.muster.api.ServiceRevision;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import dev.muster.host.Sleep;
import dev.muster.worker.health.HealthCheck;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Polls on its own thread whether a task has opened its ports. Started at most once. */
final class PortWatch implements AutoCloseable {
    /** Most programs open their ports within this time, so polling is frequent until then. */
    private static final Duration EARLY = Duration.ofSeconds(3);

    private static final Duration EARLY_PAUSE = Duration.ofMillis(20);
    private static final Duration WAITING_PAUSE = Duration.ofMillis(200);

    /** The polling interval after that. A client that meets a closed port meanwhile is passed on to another task. */
    private static final Duration LATER_PAUSE = Duration.ofSeconds(2);

    private final NodeServices node;
    private final TaskProgress progress;
    private boolean started;
    private volatile boolean closed;
    private Listening state = Listening.LISTENING_OPEN;

    PortWatch(NodeServices node, TaskProgress progress) {
        this.node = node;
        this.progress = progress;
    }

    /** The task's progress has the result of the first check when this returns. */
    void start(ContainerSpec spec) {
        var assigned = progress.assigned();
        var published = assigned.revision()
                .map(revision -> revision.getEndpoint().getPortsList())
                .orElse(List.of());
        var own = ExpectedPorts.of(
                published,
                assigned.task().getNetworksCount() == 0
                        ? List.of()
                        : node.directories().exposedPorts(assigned.id()));
        // A health check speaks for the task's own ports, but cannot know whether a route names the right one.
        var expected = (HealthCheck.of(spec.getHealthcheck()).isPresent()
                        ? ExpectedPorts.of(List.of(), List.of())
                        : own)
                .withRouted(routePorts());
        if (started || expected.ports().isEmpty()) {
            return;
        }
        started = true;
        var status = progress.status();
        state = status.getState() == TaskState.TASK_RUNNING ? status.getListening() : Listening.LISTENING_AWAITED;
        long start = node.nanoClock().getAsLong();
        check(expected, Duration.ZERO);
        Thread.ofVirtual().name("ports-" + assigned.id()).start(() -> run(expected, start));
    }

    private void run(ExpectedPorts expected, long start) {
        var age = Duration.ZERO;
        while (!closed && progress.container() == TaskSituation.Container.RUNNING) {
            var waiting = age.compareTo(EARLY) < 0 ? EARLY_PAUSE : WAITING_PAUSE;
            if (!Sleep.trySleep(state == Listening.LISTENING_AWAITED ? waiting : LATER_PAUSE)) {
                return;
            }
            age = Duration.ofNanos(node.nanoClock().getAsLong() - start);
            check(expected, age);
        }
    }

    private void check(ExpectedPorts expected, Duration age) {
        var task = progress.assigned().task();
        var missing = expected.missing(protocol -> node.networks().openPorts(task.getId(), protocol));
        boolean late = age.toSeconds() >= Math.max(TaskStates.LISTEN_WITHIN_SECONDS, task.getListenWithinSeconds());
        state = next(state, missing.isEmpty(), late);
        // An image is often used for work that does not need its exposed ports, so that is not reported.
        boolean reported = missing.isPresent() && expected.published() && state == Listening.LISTENING_CLOSED;
        var problem = reported ? "nothing listens on port " + missing.get() : "";
        Set<Integer> open = missing.isEmpty() || routePorts().isEmpty()
                ? Set.of()
                : node.networks()
                        .openPorts(task.getId(), PortProtocol.PROTOCOL_TCP)
                        .orElse(Set.of());
        var routed = routePorts().stream().filter(open::contains).toList();
        progress.remark(remarks -> remarks.withPorts(state, problem, routed));
    }

    private List<Integer> routePorts() {
        return progress.assigned()
                .revision()
                .map(ServiceRevision::getRoutePortsList)
                .orElse(List.of());
    }

    static Listening next(Listening before, boolean open, boolean late) {
        if (open) {
            return Listening.LISTENING_OPEN;
        }
        return before == Listening.LISTENING_AWAITED && !late ? before : Listening.LISTENING_CLOSED;
    }

    @Override
    public void close() {
        closed = true;
    }
}

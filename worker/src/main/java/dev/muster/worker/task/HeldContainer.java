package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.container.ContainerIds;
import dev.muster.worker.health.Prober;
import dev.muster.worker.runtime.ExecPlan;
import dev.muster.worker.runtime.ExecResult;
import dev.muster.worker.runtime.RuntimeFailure;
import java.util.List;

/** The steps of a container that wait while one of its volumes is held, as it is during a freeze. Any thread. */
public record HeldContainer(NodeServices node, String id, List<String> volumes) implements Prober {
    HeldContainer(NodeServices node, String taskId, ContainerSpec spec) {
        this(node, ContainerIds.of(taskId), TaskMounts.volumeNames(taskId, spec));
    }

    /** Returns the id of its first process. */
    int start() throws InterruptedException {
        try (var _ = node.volumes().holds().start(volumes)) {
            return node.gate().pass(() -> node.runtime().start(id));
        }
    }

    @Override
    public HostWatch watchHost() {
        return node.checks().watch(volumes);
    }

    /** A probe that met a freeze is repeated, but only once: frequent freezes must not hide a hanging container. */
    @Override
    public ExecResult probe(ExecPlan plan) throws InterruptedException {
        var holds = node.volumes().holds();
        long before = holds.awaitRelease(volumes);
        try {
            var result = exec(plan);
            if (holds.awaitRelease(volumes) == before) {
                return result;
            }
        } catch (RuntimeFailure e) {
            if (holds.awaitRelease(volumes) == before) {
                throw e;
            }
        }
        return exec(plan);
    }

    private ExecResult exec(ExecPlan plan) throws InterruptedException {
        if (node.volumes().holds().isLeftPaused(id)) {
            throw new RuntimeFailure(
                    RuntimeFailure.Kind.BROKEN, "it was paused for a copy, and the runtime has not resumed it");
        }
        return execThawed(node, id, plan);
    }

    /** Waits while a guard has frozen the container, and repeats a command that has failed because of that. */
    static ExecResult execThawed(NodeServices node, String id, ExecPlan plan) throws InterruptedException {
        while (true) {
            long before = node.guards().awaitThaw(id);
            try {
                var result = node.runtime().exec(id, plan);
                if ((result instanceof ExecResult.Ended(int code, var _) && code == 0)
                        || node.guards().awaitThaw(id) == before) {
                    return result;
                }
            } catch (RuntimeFailure e) {
                if (node.guards().awaitThaw(id) == before) {
                    throw e;
                }
            }
        }
    }
}

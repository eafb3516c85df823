package dev.muster.worker.metrics;

import dev.muster.api.ContainerSpec;
import dev.muster.metrics.Histograms;
import dev.muster.worker.runtime.ContainerDisk;
import dev.muster.worker.runtime.ContainerExit;
import dev.muster.worker.runtime.ContainerPlan;
import dev.muster.worker.runtime.ContainerRuntime;
import dev.muster.worker.runtime.ContainerStats;
import dev.muster.worker.runtime.ContainerSummary;
import dev.muster.worker.runtime.ExecCommand;
import dev.muster.worker.runtime.ExecPlan;
import dev.muster.worker.runtime.ExecResult;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.runtime.RunningCommand;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A container runtime whose actions are timed and counted, as Docker's daemon does it. Closes the runtime that it is given. */
public final class CountedRuntime implements ContainerRuntime {
    private final ContainerRuntime runtime;
    private final Timer creations;
    private final Timer starts;
    private final Timer deletions;
    private final Counter healthChecks;
    private final Counter failedHealthChecks;

    public CountedRuntime(ContainerRuntime runtime, MeterRegistry meters) {
        this.runtime = runtime;
        this.creations = action(meters, "create");
        this.starts = action(meters, "start");
        this.deletions = action(meters, "delete");
        this.healthChecks = Counter.builder("engine.daemon.health.checks")
                .description("The total number of health checks")
                .register(meters);
        this.failedHealthChecks = Counter.builder("engine.daemon.health.checks.failed")
                .description("The total number of failed health checks")
                .register(meters);
    }

    private static Timer action(MeterRegistry meters, String action) {
        return Histograms.DOCKERS.of(
                meters,
                "engine.daemon.container.actions",
                "The number of seconds it takes to process each container action",
                "action",
                action);
    }

    @Override
    public void create(ContainerPlan plan) {
        creations.record(() -> runtime.create(plan));
    }

    @Override
    public void check(ImageHandle image, ContainerSpec spec) {
        runtime.check(image, spec);
    }

    @Override
    public int start(String containerId) {
        return starts.record(() -> runtime.start(containerId));
    }

    @Override
    public boolean kill(String containerId, int signal, boolean everyProcess) {
        return runtime.kill(containerId, signal, everyProcess);
    }

    @Override
    public Optional<ContainerExit> await(String containerId, Duration atMost) throws InterruptedException {
        return runtime.await(containerId, atMost);
    }

    @Override
    public void delete(String containerId) {
        deletions.record(() -> runtime.delete(containerId));
    }

    /** Only health checks wait for their command. */
    @Override
    public ExecResult exec(String containerId, ExecPlan plan) throws InterruptedException {
        healthChecks.increment();
        boolean passed = false;
        try {
            var result = runtime.exec(containerId, plan);
            passed = result instanceof ExecResult.Ended ended && ended.exitCode() == 0;
            return result;
        } finally {
            failedHealthChecks.increment(passed ? 0 : 1);
        }
    }

    @Override
    public RunningCommand begin(String containerId, ExecCommand command, boolean withInput)
            throws InterruptedException {
        return runtime.begin(containerId, command, withInput);
    }

    @Override
    public List<ContainerSummary> list() {
        return runtime.list();
    }

    @Override
    public Optional<ContainerSummary> find(String containerId) {
        return runtime.find(containerId);
    }

    @Override
    public Optional<ContainerStats> stats(String containerId) {
        return runtime.stats(containerId);
    }

    @Override
    public List<Integer> processes(String containerId) {
        return runtime.processes(containerId);
    }

    @Override
    public void resize(String containerId, ExecCommand.Screen screen) {
        runtime.resize(containerId, screen);
    }

    @Override
    public ContainerDisk disk(String containerId) {
        return runtime.disk(containerId);
    }

    @Override
    public ContainerDisk.Size size(String containerId) {
        return runtime.size(containerId);
    }

    @Override
    public void pause(String containerId) {
        runtime.pause(containerId);
    }

    @Override
    public void freeze(String containerId) {
        runtime.freeze(containerId);
    }

    @Override
    public void resume(String containerId) {
        runtime.resume(containerId);
    }

    @Override
    public void close() {
        runtime.close();
    }
}

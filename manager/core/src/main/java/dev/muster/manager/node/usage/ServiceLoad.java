package dev.muster.manager.node.usage;

import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.label.AutoscaleSpec;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The load on all replicas of a service at one moment.
 *
 * @param throttled how many tasks are at their CPU limit; 0 unless the average task is
 * @param requests a second, through routes
 * @param complete whether some tasks are past their warm-up, and all of these were measured
 */
public record ServiceLoad(double cores, long throttled, double requests, boolean complete) {
    private static final Duration WARM_UP = Duration.ofSeconds(30);

    /** Nodes round what they measure. */
    private static final double NEAR_LIMIT = 0.95;

    /**
     * A task in its warm-up counts for no more than the average older one. So its start is no load, but the work that it
     * has taken from the others still is.
     */
    public static ServiceLoad of(ClusterState state, Service service, UsageView usage, double requests, Instant now) {
        var cores = new ArrayList<Double>();
        var warming = new ArrayList<Double>();
        boolean complete = true;
        for (var slot : state.slots(service.getId()).values()) {
            for (var task : slot.values()) {
                if (TaskStates.up(task) && !TaskStates.stopRequested(task)) {
                    boolean warm = uptime(task, now).compareTo(WARM_UP) >= 0;
                    var measured = usage.task(task);
                    measured.ifPresent(one -> (warm ? cores : warming).add(one.cpuPercent() / 100.0));
                    complete &= measured.isPresent() || !warm;
                }
            }
        }
        if (cores.isEmpty()) {
            return new ServiceLoad(0, 0, requests, false);
        }
        double mean = sum(cores) / cores.size();
        warming.forEach(own -> cores.add(Math.min(own, mean)));
        double limit = NEAR_LIMIT * AutoscaleSpec.cpuLimit(service.getSpec());
        long throttled =
                mean < limit ? 0 : cores.stream().filter(own -> own >= limit).count();
        return new ServiceLoad(sum(cores), throttled, requests, complete);
    }

    private static double sum(List<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue).sum();
    }

    /** Up to the task's last report by its node's clock, and since then by the managers': the two may differ. */
    private static Duration uptime(Task task, Instant now) {
        var reported = Timestamps.instant(task.getStatus().getTimestamp());
        return Duration.between(TaskTimes.entered(task, TaskState.TASK_RUNNING).orElse(reported), reported)
                .plus(Duration.between(Timestamps.instant(task.getStatus().getAppliedAt()), now));
    }
}

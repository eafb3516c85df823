package dev.muster.manager.orchestrator.autoscale;

import dev.muster.api.Service;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.label.AutoscaleSpec;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.UpdateMessages;
import dev.muster.manager.node.usage.ServiceLoad;
import dev.muster.manager.state.ClusterState;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides the next step of one service from its recent load. Pure.
 *
 * @param loads one for each {@link Autoscaler#PERIOD}, oldest first; at most {@link #SAMPLES}
 */
record AutoscaleRule(ClusterState state, Service service, AutoscaleSpec spec, List<ServiceLoad> loads) {
    /** Five minutes from the first to the last. */
    static final int SAMPLES = 61;

    /** Load is averaged over 30 seconds. */
    private static final int WINDOW = 6;

    /**
     * For this long after a growth, load is averaged over ten seconds. Earlier samples are too low: the old tasks may have
     * been saturated, and the new ones were not yet measured.
     */
    private static final Duration RISE = Duration.ofMinutes(1);

    private static final int RISING_WINDOW = 2;

    private static final double TOLERANCE = 0.1;

    /** A new task's load is known after two measurements, ten seconds apart, and a heartbeat. */
    private static final Duration STEP_PAUSE = Duration.ofSeconds(30);

    record Step(long replicas, String reason) {}

    /** One aim of the label, with the load in its unit. */
    private record Metric(String unit, double aim, ToDoubleFunction<ServiceLoad> total) {}

    private record Demand(Metric metric, double total) {
        double tasks() {
            // Sums of decimals are inexact, and 4.0000001 must not be rounded up.
            return total / metric.aim() - 1e-6;
        }
    }

    Optional<Step> step(Instant now) {
        if (spec.clamp(replicas()) != replicas()) {
            return step(replicas(), "the range is " + spec.min() + " to " + spec.max());
        }
        var last = service.getAutoscaled();
        var pause = Duration.between(Timestamps.instant(last.getAt()), now).abs();
        boolean rising = last.getAfter() > last.getBefore() && pause.compareTo(RISE) < 0;
        return loads.size() < WINDOW || pause.compareTo(STEP_PAUSE) < 0
                ? Optional.empty()
                : grow(rising ? RISING_WINDOW : WINDOW).or(this::shrink);
    }

    private Optional<Step> grow(int window) {
        if (highest(metric -> mean(metric, window, loads.size())).tasks() <= replicas() * (1 + TOLERANCE)
                || hasPendingTasks()) {
            return Optional.empty();
        }
        // The mean lags: a rising load would be followed in small steps, and one that is over would still get tasks.
        var latest = loads.getLast();
        var demand = highest(metric -> metric.total().applyAsDouble(latest));
        return step(
                Math.clamp((long) Math.ceil(demand.tasks()), replicas(), 2 * replicas()),
                spec.cpu().isPresent() && latest.throttled() > 0
                        ? latest.throttled() + " at the limit of " + text(AutoscaleSpec.cpuLimit(service.getSpec()), 3)
                                + " cores, target " + text(spec.cpu().get(), 3)
                        : each(demand, ""));
    }

    private Optional<Step> shrink() {
        if (loads.size() < SAMPLES || !loads.stream().allMatch(ServiceLoad::complete) || isUpdating()) {
            return Optional.empty();
        }
        var peak = highest(metric -> IntStream.rangeClosed(WINDOW, SAMPLES)
                .mapToDouble(end -> mean(metric, WINDOW, end))
                .max()
                .orElseThrow());
        return peak.tasks() < replicas() * (1 - TOLERANCE)
                ? step((long) Math.ceil(peak.tasks()), "at most " + each(peak, " for 5 minutes"))
                : Optional.empty();
    }

    private Optional<Step> step(long wanted, String reason) {
        long next = spec.clamp(wanted);
        return next == replicas()
                ? Optional.empty()
                : Optional.of(new Step(next, replicas() + " → " + next + " tasks: " + reason));
    }

    /** The demand of the metric that needs the most tasks. */
    private Demand highest(ToDoubleFunction<Metric> total) {
        return Stream.of(
                        spec.cpu().map(this::cpu),
                        spec.requests().map(aim -> new Metric("requests per second", aim, ServiceLoad::requests)))
                .flatMap(Optional::stream)
                .map(metric -> new Demand(metric, total.applyAsDouble(metric)))
                .max(Comparator.comparingDouble(Demand::tasks))
                .orElseThrow();
    }

    /** A task at its limit does not show how much it would use, and is taken to have work for two. */
    private Metric cpu(double aim) {
        double hidden = Math.max(0, 2 * aim - AutoscaleSpec.cpuLimit(service.getSpec()));
        return new Metric("cores", aim, load -> load.cores() + load.throttled() * hidden);
    }

    private double mean(Metric metric, int window, int end) {
        double sum = 0;
        for (int i = end - window; i < end; i++) {
            sum += metric.total().applyAsDouble(loads.get(i));
        }
        return sum / window;
    }

    private long replicas() {
        return Replicas.of(service.getSpec());
    }

    private boolean hasPendingTasks() {
        var slots = state.slots(service.getId());
        return slots.size() < replicas()
                || slots.values().stream()
                        .flatMap(slot -> slot.values().stream())
                        .anyMatch(task ->
                                !TaskStates.stopRequested(task) && !TaskStates.reached(task, TaskState.TASK_ASSIGNED));
    }

    private boolean isUpdating() {
        return UpdateMessages.isOpen(service.getUpdateStatus()) || Canaries.isOpen(service);
    }

    private String each(Demand demand, String period) {
        double each = demand.total() / replicas();
        return text(each, each < 10 ? 2 : 0) + " " + demand.metric().unit() + " each" + period + ", target "
                + text(demand.metric().aim(), 3);
    }

    private static String text(double number, int decimals) {
        return BigDecimal.valueOf(number)
                .setScale(decimals, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
    }
}

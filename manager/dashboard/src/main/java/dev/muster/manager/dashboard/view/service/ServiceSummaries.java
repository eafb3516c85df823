package dev.muster.manager.dashboard.view.service;

import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.ServiceHealth;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The summaries of one service, and of several. Pure. */
public final class ServiceSummaries {
    /** A longer reason is shown below the sentence, not in it. */
    private static final int MAX_LENGTH = 100;

    private ServiceSummaries() {}

    /** @param risk the effect of one more failure on the service's update; empty if there is none */
    static Summary of(ServiceHealth health, String risk) {
        String runs = health.name() + " " + health.predicate();
        String is = health.name() + " is " + health.status() + ".";
        return switch (health.mark()) {
            case BAD, WARN -> trouble(health, runs, risk);
            case RUN -> new Summary(Mark.RUN, is, "", runs);
            case OFF, NEUTRAL -> new Summary(Mark.OFF, is, whyIdle(health), runs);
            case OK -> new Summary(Mark.OK, is, "", health.name());
        };
    }

    private static String whyIdle(ServiceHealth health) {
        if (health.desired() > 0) {
            return "Tasks that end are not started again.";
        }
        return health.isUnmatched() ? "No node meets its constraints." : "No task is desired.";
    }

    /** The summary of services of which none is in trouble; empty if all are healthy. */
    public static Optional<Summary> unsettled(List<ServiceHealth> all) {
        List<ServiceHealth> some = all.stream()
                .filter(one -> one.mark() == Mark.RUN || one.isShort())
                .toList();
        if (some.isEmpty()) {
            return stopped(all);
        }
        ServiceHealth first = some.getFirst();
        String statuses = statuses(some.stream().map(ServiceHealth::status));
        return Optional.of(new Summary(
                first.mark(),
                some.size() == 1
                        ? first.name() + " is " + first.status() + ": " + first.counts() + "."
                        : some.size() + " services are " + statuses + ".",
                some.size() == all.size()
                        ? ""
                        : all.stream().anyMatch(ServiceHealth::isStopped)
                                ? "The other services are healthy or stopped."
                                : "The other services are healthy.",
                first.status()));
    }

    /** A stop is wanted, so it is no problem. But such a service is not healthy either. */
    private static Optional<Summary> stopped(List<ServiceHealth> all) {
        List<ServiceHealth> some = all.stream().filter(ServiceHealth::isStopped).toList();
        if (some.isEmpty()) {
            return Optional.empty();
        }
        String status = statuses(some.stream().map(one -> one.isUnmatched() ? one.status() : "stopped"));
        String which =
                (some.size() == 1 ? some.getFirst().name() + " is " : some.size() + " services are ") + status + ".";
        return Optional.of(
                some.size() == all.size()
                        ? new Summary(Mark.OFF, which, "", status)
                        : new Summary(Mark.OK, which, "The other services are healthy.", "healthy"));
    }

    private static String statuses(Stream<String> all) {
        return String.join(" or ", all.distinct().toList());
    }

    private static Summary trouble(ServiceHealth health, String runs, String risk) {
        boolean fits = !health.isFailedJob()
                && !health.isRouteTrouble()
                && !health.reason().isEmpty()
                && health.reason().length() <= MAX_LENGTH;
        return new Summary(
                health.mark(),
                fits ? health.reason() : runs + ".",
                ((fits ? "" : health.reason()) + " " + risk).strip(),
                runs);
    }
}

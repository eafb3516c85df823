package dev.muster.manager.monitoring.loop;

import dev.muster.api.AuditText;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Notifications;
import dev.muster.api.Reason.Code;
import dev.muster.api.ReportedFailure;
import dev.muster.api.Timestamps;
import dev.muster.manager.monitoring.health.Health;
import dev.muster.manager.monitoring.health.Problems;
import dev.muster.manager.monitoring.health.Recovery;
import dev.muster.manager.monitoring.notify.NotificationQueue;
import dev.muster.manager.service.volume.FailingNodes;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.settings.ClusterSettings;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Decides which messages are due: one when a problem has lasted, one if it becomes worse or better, one each day while it fails, and
 * one when it has ended. The queue records which problems have had theirs, so a new leader neither repeats nor forgets
 * them. It only begins the delays anew. One thread, one term.
 */
final class NotifyPlan {
    /** Open problems are part of the cluster object, and take about 75 bytes each. */
    static final int MAX_OPEN = 1000;

    /** A single message is easily missed. */
    private static final Duration REMINDER = Duration.ofDays(1);

    /** Longer than the restart of a task takes. */
    private static final Duration FAILING_DELAY = Duration.ofSeconds(15);

    /** Longer than a silent node takes to count as down, so that it gets one message. */
    private static final Duration WARNING_DELAY = Duration.ofSeconds(30);

    /** Longer than a daemon's restart, or than a copy that is only a little late. */
    private static final Duration FAILOVER_DELAY = Duration.ofMinutes(1);

    /** For what does not end by itself. It lets the problems of one cause arrive together. */
    private static final Duration SHORT_DELAY = Duration.ofSeconds(3);

    /** A problem that comes back within this time has not ended. */
    private static final Duration CALM = Duration.ofSeconds(15);

    /** A failure that is only a warning for less than this time is still the same failure. */
    private static final Duration IMPROVED = Duration.ofMinutes(1);

    /** More problems of one topic at one time share a message. */
    private static final int MAX_APART = 3;

    /** When a problem was seen first, as it is now, and last. It has not been a failure since {@code failed}. */
    private record Seen(ReportedFailure as, Instant first, Instant last, Instant failed) {
        Seen(ReportedFailure as, Instant now) {
            this(as, now, now, now);
        }
    }

    private final Map<String, Seen> seen = new HashMap<>();

    void queue(Health health, Notifications.Builder queue) {
        var now = health.now();
        var due = new ArrayList<HealthProblem>();
        var improved = new ArrayList<HealthProblem>();
        var lasting = new ArrayList<HealthProblem>();
        // The delays begin anew if the clock was set back.
        seen.replaceAll((_, one) -> one.last().isAfter(now) ? new Seen(one.as(), now) : one);
        seen.entrySet().removeIf(one -> !queue.containsOpen(one.getKey()) && isCalm(one.getValue(), now));
        for (var problem : health.problems()) {
            var key = Problems.key(problem);
            if (!isNews(health.state(), problem) && !queue.containsOpen(key)) {
                continue;
            }
            var report = report(problem, now);
            var known = seen.get(key);
            var first = known == null || differs(known.as(), report) ? now : known.first();
            var failed = known == null || Problems.isFailing(problem) ? now : known.failed();
            seen.put(key, new Seen(report, first, now, failed));
            if (!isNews(health.state(), problem) || now.isBefore(first.plus(delay(health.state(), problem)))) {
                continue;
            }
            if (!queue.containsOpen(key) || differs(queue.getOpenOrThrow(key), report)) {
                due.add(problem);
            } else if (!queue.getOpenOrThrow(key).getWarning() && !now.isBefore(failed.plus(IMPROVED))) {
                improved.add(problem);
            } else if (Problems.isFailing(problem)
                    && isReminderDue(
                            Timestamps.instant(queue.getOpenOrThrow(key).getReportedAt()), now)) {
                lasting.add(problem);
            }
        }
        resolve(health, queue);
        open(due, "", now, queue);
        open(improved, "No longer failing: ", now, queue);
        open(lasting, "Still failing: ", now, queue);
    }

    /** A message that was sent under a wrong clock may be dated in the future. */
    static boolean isReminderDue(Instant reported, Instant now) {
        return Duration.between(reported, now).abs().compareTo(REMINDER) >= 0;
    }

    private static boolean isCalm(Seen seen, Instant now) {
        return !now.isBefore(seen.last().plus(CALM));
    }

    /** The message about a lost node stands for its effects. Only another receiver can hear that one fails. */
    private static boolean isNews(ClusterState state, HealthProblem problem) {
        boolean several = state.cluster().stream()
                .anyMatch(one -> ClusterSettings.receivers(one.getSpec()).size() > 1);
        return problem.getLostNode().isEmpty()
                && (several || problem.getTopic() != Topic.NOTIFICATIONS)
                && problem.getReason().getCode() != Code.ON_REQUEST;
    }

    private static boolean differs(ReportedFailure before, ReportedFailure now) {
        return !before.getAttempt().equals(now.getAttempt()) || (before.getWarning() && !now.getWarning());
    }

    private static Duration delay(ClusterState state, HealthProblem problem) {
        return switch (problem.getTopic()) {
            case NODE, FIREWALL, NETWORK, SERVICE, SPREAD, SHARED_IMAGE, MANAGERS, NOTIFICATIONS ->
                Problems.isFailing(problem) ? FAILING_DELAY : WARNING_DELAY;
            case FAILOVER -> Problems.isFailing(problem) ? FAILING_DELAY : FAILOVER_DELAY;
            // A node that comes back needs some rounds of pings to find itself fit.
            case ADDRESS -> Problems.isFailing(problem) ? SHORT_DELAY : WARNING_DELAY;
            // Its advice may cost data, and a hung containerd is restarted within this time.
            case VOLUME -> {
                var volume = state.volumes().get(problem.getId());
                yield volume != null && FailingNodes.cause(state, volume).isPresent() ? WARNING_DELAY : SHORT_DELAY;
            }
            // The requests of a route have already failed for a while.
            case ROUTE -> problem.getReason().getCode() == Code.REQUESTS_FAIL ? SHORT_DELAY : WARNING_DELAY;
            default -> SHORT_DELAY;
        };
    }

    private static ReportedFailure report(HealthProblem problem, Instant now) {
        return ReportedFailure.newBuilder()
                .setSubject(AuditText.shortened(subject(problem)))
                .setAttempt(problem.getAttempt())
                .setWarning(!Problems.isFailing(problem))
                .setReportedAt(Timestamps.of(now))
                .build();
    }

    private static String subject(HealthProblem problem) {
        return switch (problem.getTopic()) {
                    case SUBNET -> "Network ";
                    case NODE, DISK, CLONE, FIREWALL, PROGRAM, LIMITS -> "Node ";
                    case SERVICE, FAILOVER, FAILED_OVER, SPREAD, UPDATE -> "Service ";

                    case ROUTE -> "Route ";
                    case DEPLOY, STACK -> "Stack ";
                    case VOLUME, BACKUP, STANDBY, LOSS -> "Volume ";
                    default -> "";
                }
                + problem.getName();
    }

    private static void open(List<HealthProblem> due, String prefix, Instant now, Notifications.Builder queue) {
        int before = queue.getOpenCount();
        var opened = new EnumMap<Topic, List<HealthProblem>>(Topic.class);
        for (var problem : due) {
            if (queue.getOpenCount() < MAX_OPEN || queue.containsOpen(Problems.key(problem))) {
                queue.putOpen(Problems.key(problem), report(problem, now));
                opened.computeIfAbsent(problem.getTopic(), _ -> new ArrayList<>())
                        .add(problem);
            }
        }
        opened.forEach((topic, all) -> {
            if (topic == Topic.FAILED_OVER
                    || ((topic == Topic.VOLUME || topic == Topic.FAILOVER) && all.size() <= MAX_APART)) {
                // These have lost data, or wait for a decision that may lose some.
                all.forEach(one -> NotificationQueue.add(
                        queue, prefix + message(one), one.getFix().lines().toList()));
            } else {
                add(queue, all, one -> prefix + message(one), HealthProblem::getName);
            }
        });
        if (queue.getOpenCount() == MAX_OPEN && before < MAX_OPEN) {
            NotificationQueue.add(
                    queue, MAX_OPEN + " problems are open. Further ones are reported when some have ended.");
        }
    }

    private static String message(HealthProblem problem) {
        return subject(problem) + " " + problem.getText() + ". "
                + String.join(" ", problem.getWhy().lines().map(String::strip).toList())
                + (problem.getTopic() == Topic.CLONE ? " " + problem.getFix() : "");
    }

    private void resolve(Health health, Notifications.Builder queue) {
        var ended = new EnumMap<Topic, List<Map.Entry<String, String>>>(Topic.class);
        new TreeMap<>(queue.getOpenMap()).forEach((key, report) -> {
            if (!isCalm(seen.computeIfAbsent(key, _ -> new Seen(report, health.now())), health.now())) {
                return;
            }
            var topic = Topic.valueOf(key.substring(0, key.indexOf('/')));
            var id = key.substring(key.indexOf('/') + 1);
            if (Recovery.endsSilently(health.state(), topic, id, report)) {
                queue.removeOpen(key);
                return;
            }
            Recovery.of(health, topic, id, report).ifPresent(text -> {
                queue.removeOpen(key);
                ended.computeIfAbsent(topic, _ -> new ArrayList<>()).add(Map.entry(report.getSubject(), text));
            });
        });
        ended.values()
                .forEach(all ->
                        add(queue, all, one -> "Resolved: " + one.getKey() + " " + one.getValue(), Map.Entry::getKey));
    }

    private static <T> void add(
            Notifications.Builder queue, List<T> all, Function<T, String> message, Function<T, String> name) {
        if (all.size() <= MAX_APART) {
            all.forEach(one -> NotificationQueue.add(queue, message.apply(one)));
        } else {
            var others = Words.few(all.stream().skip(1).map(name).toList());
            NotificationQueue.add(
                    queue, AuditText.shortened(message.apply(all.getFirst())) + " (and likewise " + others + ")");
        }
    }
}

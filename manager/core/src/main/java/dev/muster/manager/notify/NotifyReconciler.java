package dev.muster.manager.notify;

import dev.muster.api.AuditText;
import dev.muster.api.Cluster;
import dev.muster.api.ReportedFailure;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.TouchedPart;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Queues a message when a failure begins, and when it ends. The same change records the failure as open or closed, so
 * a new leader neither repeats nor forgets it.
 */
public final class NotifyReconciler implements ControlLoop {
    /** Open failures are part of the cluster object, and take about 60 bytes each. */
    static final int MAX_OPEN = 1000;

    /** For what time alone causes: overdue backups, and certificates that expire. */
    private static final Duration REVIEW = Duration.ofMinutes(5);

    @Override
    public String name() {
        return "notify";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var cluster = state.cluster().orElse(Cluster.getDefaultInstance());
        if (cluster.getSpec().getNotifySecret().isEmpty()) {
            return Decision.NOTHING;
        }
        var scope = touched.touches(TouchedPart.CLUSTER_SPEC) ? Touched.EVERYTHING : touched;
        var open = cluster.getNotifications().getOpenMap();
        var news = new ArrayList<Map.Entry<String, Finding>>();
        for (var topic : Topic.values()) {
            var prefix = topic.name() + "/";
            var ids = new TreeSet<>(topic.ids(state, scope));
            if (scope.everything()) {
                open.keySet().stream()
                        .filter(key -> key.startsWith(prefix))
                        .forEach(key -> ids.add(key.substring(prefix.length())));
            }
            for (var id : ids) {
                var reported = Optional.ofNullable(open.get(prefix + id));
                var finding = topic.check(state, id, now, reported.isPresent());
                if (isNew(finding, reported)) {
                    news.add(Map.entry(prefix + id, finding));
                }
            }
        }
        return (news.isEmpty() ? Decision.NOTHING : report(cluster, news, now)).orWakeAt(now.plus(REVIEW));
    }

    private static boolean isNew(Finding finding, Optional<ReportedFailure> reported) {
        return switch (finding) {
            case Finding.Failed failed ->
                !reported.map(ReportedFailure::getAttempt).equals(Optional.of(failed.attempt()));
            case Finding.Ended _ -> reported.isPresent();
            case Finding.Undecided _ -> false;
        };
    }

    private Decision report(Cluster cluster, List<Map.Entry<String, Finding>> news, Instant now) {
        var next = cluster.getNotifications().toBuilder();
        for (var entry : news) {
            var key = entry.getKey();
            if (entry.getValue() instanceof Finding.Ended ended) {
                NotificationQueue.add(
                        next, "Resolved: " + next.getOpenOrThrow(key).getSubject() + " " + ended.text());
                next.removeOpen(key);
            } else if (entry.getValue() instanceof Finding.Failed failed
                    && (next.getOpenCount() < MAX_OPEN || next.containsOpen(key))) {
                NotificationQueue.add(next, failed.subject() + " " + failed.text());
                next.putOpen(
                        key,
                        ReportedFailure.newBuilder()
                                .setSubject(AuditText.shortened(failed.subject()))
                                .setAttempt(failed.attempt())
                                .build());
            }
        }
        if (next.getOpenCount() == MAX_OPEN && cluster.getNotifications().getOpenCount() < MAX_OPEN) {
            NotificationQueue.add(
                    next, MAX_OPEN + " failures are open. Further ones are reported when some have ended.");
        }
        return next.build().equals(cluster.getNotifications())
                ? Decision.NOTHING
                : Decision.propose(new ChangeSetBuilder(now, name())
                        .update(cluster.toBuilder().setNotifications(next).build()));
    }
}

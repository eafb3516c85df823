package dev.muster.manager.monitoring.health;

import dev.muster.api.Cluster;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Timestamps;
import dev.muster.manager.monitoring.notify.NotificationQueue;
import dev.muster.manager.state.settings.ClusterSettings;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Whether notifications and heartbeats reach their receivers. Pure. */
public final class ReceiverHealth {
    /** Longer than the restart of a task takes. */
    private static final Duration LASTING = Duration.ofSeconds(30);

    private ReceiverHealth() {}

    /** Whether something keeps failing while there is no receiver of notifications, or all of them fail too. */
    public static boolean hasUnreportedFailure(Health health) {
        var cluster = health.state().cluster().orElse(Cluster.getDefaultInstance());
        if (of(cluster).size() < ClusterSettings.receivers(cluster.getSpec()).size()) {
            return false;
        }
        var limit = health.now().minus(LASTING);
        return health.problems().stream()
                .anyMatch(problem -> Problems.isFailing(problem)
                        && Timestamps.instant(problem.getSince()).isBefore(limit));
    }

    static Optional<HealthProblem> heartbeat(Cluster cluster) {
        if (!cluster.hasHeartbeatFailure()) {
            return Optional.empty();
        }
        var failure = cluster.getHeartbeatFailure();
        return Optional.of(Problems.of(
                        Topic.HEARTBEAT, cluster.getId(), Mark.WARN, failure.getSince(), "The heartbeat URL", "fails")
                .setWhy(Words.sentence(failure.getError()))
                .setFix("Check the monitor, or put another URL into the secret "
                        + cluster.getSpec().getNotifyHeartbeatSecret() + ".")
                .build());
    }

    /** Empty unless the last delivery to some receiver has failed. */
    public static Optional<String> warning(Cluster cluster) {
        return ClusterSettings.receivers(cluster.getSpec()).stream()
                .flatMap(name -> warning(cluster, name).stream())
                .reduce((first, next) -> first + "; " + next);
    }

    static boolean works(Cluster cluster, String name) {
        return ClusterSettings.receivers(cluster.getSpec()).contains(name)
                && warning(cluster, name).isEmpty();
    }

    private static Optional<String> warning(Cluster cluster, String name) {
        var queue = cluster.getNotifications();
        var error = NotificationQueue.progress(queue, name).getError();
        return error.isEmpty()
                ? Optional.empty()
                : Optional.of("notifications are not delivered to the URL in secret " + name + ": " + error + " ("
                        + NotificationQueue.waiting(queue, name).size() + " waiting)");
    }

    /** One for each receiver whose last delivery has failed. */
    public static List<HealthProblem> of(Cluster cluster) {
        var names = ClusterSettings.receivers(cluster.getSpec());
        return names.stream()
                .flatMap(name -> warning(cluster, name).stream()
                        .map(warning -> Problems.of(
                                        Topic.NOTIFICATIONS,
                                        names.size() == 1 ? cluster.getId() : name,
                                        Mark.WARN,
                                        NotificationQueue.progress(cluster.getNotifications(), name)
                                                .getFailingSince(),
                                        names.size() == 1 ? "The receiver of notifications" : "Receiver " + name,
                                        "fails")
                                .setWhy(Words.sentence(warning))
                                .setFix("Check the receiver, or put another URL into the secret.")
                                .build()))
                .toList();
    }
}

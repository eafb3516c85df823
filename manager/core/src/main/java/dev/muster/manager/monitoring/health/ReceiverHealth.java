package dev.muster.manager.monitoring.health;

import dev.muster.api.Cluster;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.manager.text.Words;
import java.util.Optional;

/** Whether notifications reach their receiver. Pure. */
public final class ReceiverHealth {
    private ReceiverHealth() {}

    /** Empty unless the last delivery has failed. */
    public static Optional<String> warning(Cluster cluster) {
        var queue = cluster.getNotifications();
        return queue.getError().isEmpty()
                ? Optional.empty()
                : Optional.of("notifications are not delivered to the URL in secret "
                        + cluster.getSpec().getNotifySecret() + ": " + queue.getError() + " (" + queue.getQueueCount()
                        + " waiting)");
    }

    static Optional<HealthProblem> of(Cluster cluster) {
        return warning(cluster)
                .map(warning -> Problems.of(
                                Topic.NOTIFICATIONS,
                                cluster.getId(),
                                Mark.WARN,
                                cluster.getNotifications().getFailingSince(),
                                "The receiver of notifications",
                                "fails")
                        .setWhy(Words.sentence(warning))
                        .setFix("Check the receiver, or put another URL into the secret.")
                        .build());
    }
}

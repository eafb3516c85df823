package dev.muster.node.upgrade;

import dev.muster.api.ChangeSet;
import dev.muster.api.Cluster;
import dev.muster.api.FeatureLevel;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Notifications;
import dev.muster.api.ReceiverProgress;
import dev.muster.manager.loop.Conversion;
import dev.muster.manager.monitoring.notify.NotificationQueue;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.settings.ClusterSettings;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * Stores the progress of a single receiver of notifications like that of several. Version 0.3.0 reads that form, but
 * writes the other one when the receivers are changed. Also forgets the open problems of topics that only version 0.1.0
 * had: what is still wrong there is reported under today's topic.
 */
final class NotificationForms implements Conversion {
    @Override
    public int level() {
        return FeatureLevel.V0_3_0;
    }

    @Override
    public Stream<ChangeSet> changes(ClusterState state, Instant now) {
        return Rewrites.of(state.cluster().stream().filter(Cluster::hasNotifications), NotificationForms::convert);
    }

    private static Cluster convert(Cluster cluster) {
        var stored = cluster.getNotifications();
        var queue = stored.toBuilder().clearDelivered().clearError().clearFailingSince();
        if (stored.getReceiversCount() == 0) {
            var name = ClusterSettings.receivers(cluster.getSpec()).stream().findFirst();
            queue.putReceivers(name.orElse(NotificationQueue.NO_RECEIVER), single(stored));
        }
        stored.getOpenMap().keySet().stream().filter(key -> !hasKnownTopic(key)).forEach(queue::removeOpen);
        return cluster.toBuilder().setNotifications(queue).build();
    }

    private static ReceiverProgress single(Notifications stored) {
        var progress = ReceiverProgress.newBuilder()
                .setNext(stored.getFirst())
                .setDelivered(stored.getDelivered())
                .setError(stored.getError());
        if (stored.hasFailingSince()) {
            progress.setFailingSince(stored.getFailingSince());
        }
        return progress.build();
    }

    private static boolean hasKnownTopic(String key) {
        return Stream.of(Topic.values()).anyMatch(topic -> key.startsWith(topic.name() + "/"));
    }
}

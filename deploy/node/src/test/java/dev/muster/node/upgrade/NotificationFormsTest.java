package dev.muster.node.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Cluster;
import dev.muster.api.ClusterSpec;
import dev.muster.api.Notifications;
import dev.muster.api.ReceiverProgress;
import dev.muster.api.ReportedFailure;
import dev.muster.api.Timestamps;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.monitoring.notify.NotificationQueue;
import dev.muster.manager.state.ClusterStateBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NotificationFormsTest {
    private static Notifications converted(String receivers, Notifications.Builder queue) {
        var cluster = Cluster.newBuilder()
                .setId("c1")
                .setSpec(ClusterSpec.newBuilder().setNotifySecret(receivers))
                .setNotifications(queue);
        var state =
                ConvertedState.of(new ClusterStateBuilder().put(cluster.build()).build(), new NotificationForms());
        return state.cluster().orElseThrow().getNotifications();
    }

    private static Notifications.Builder single() {
        return Notifications.newBuilder()
                .addQueue("web is down")
                .setFirst(7)
                .setDelivered(5)
                .setError("refused")
                .setFailingSince(Timestamps.of(ControlFixture.NOW));
    }

    @Test
    void aSingleReceiverKeepsItsProgress() {
        var progress = ReceiverProgress.newBuilder()
                .setNext(7)
                .setDelivered(5)
                .setError("refused")
                .setFailingSince(Timestamps.of(ControlFixture.NOW))
                .build();

        assertThat(converted("hook", single()))
                .isEqualTo(Notifications.newBuilder()
                        .addQueue("web is down")
                        .setFirst(7)
                        .putReceivers("hook", progress)
                        .build());
    }

    /** A manager of version 0.3.0 can write that form after the conversion. */
    @Test
    void aQueueThatIsNotConvertedYetLosesNoMessageAndReportsNoLoss() {
        var queue = single().setDelivered(7);

        assertThat(NotificationQueue.waiting(queue, "hook")).containsExactly("web is down");
        assertThat(NotificationQueue.progress(queue, "hook").getDelivered()).isEqualTo(7);

        NotificationQueue.delivered(queue, "hook", 8);
        assertThat(NotificationQueue.progress(converted("hook", queue), "hook"))
                .isEqualTo(
                        ReceiverProgress.newBuilder().setNext(8).setDelivered(8).build());
    }

    @Test
    void aClusterWithoutAReceiverKeepsThePlaceOfTheNextOne() {
        assertThat(converted("", Notifications.newBuilder().setFirst(7).setDelivered(7))
                        .getReceiversMap())
                .isEqualTo(Map.of(
                        "",
                        ReceiverProgress.newBuilder().setNext(7).setDelivered(7).build()));
    }

    @Test
    void problemsOfUnknownTopicsAreForgotten() {
        var report = ReportedFailure.getDefaultInstance();

        var queue = converted("hook", single().putOpen("TAG/web", report).putOpen("NODE/n1", report));

        assertThat(queue.getOpenMap()).containsOnlyKeys("NODE/n1");
    }
}

package dev.muster.manager.notify;

import dev.muster.api.AuditText;
import dev.muster.api.Cluster;
import dev.muster.api.Notifications;
import dev.muster.api.ShownText;
import java.util.Optional;

/** The replicated queue of messages. Each method changes only its argument. */
public final class NotificationQueue {
    static final int MAX_MESSAGES = 200;

    private NotificationQueue() {}

    /** A full queue drops its oldest message. Only the first line is taken: others may be a program's output. */
    static void add(Notifications.Builder queue, String text) {
        queue.addQueue(
                AuditText.shortened(ShownText.line(text.lines().findFirst().orElse(""))));
        dropBefore(queue, end(queue) - MAX_MESSAGES);
    }

    /** Records that all messages before this number have been dealt with. */
    static void delivered(Notifications.Builder queue, long end) {
        dropBefore(queue, end);
        queue.setDelivered(Math.max(queue.getDelivered(), end)).clearError().clearFailingSince();
    }

    /** After a change of the setting. Numbers go on, because a delivery may be under way. */
    public static void switched(Notifications.Builder queue, boolean on) {
        if (on) {
            add(queue, "Muster will send its notifications here.");
        } else {
            delivered(queue.clearOpen(), end(queue));
        }
    }

    /** Empty unless the last delivery has failed. */
    public static Optional<String> warning(Cluster cluster) {
        var queue = cluster.getNotifications();
        return queue.getError().isEmpty()
                ? Optional.empty()
                : Optional.of("notifications are not delivered to the URL in secret "
                        + cluster.getSpec().getNotifySecret() + ": " + queue.getError() + " (" + queue.getQueueCount()
                        + " waiting)");
    }

    private static long end(Notifications.Builder queue) {
        return queue.getFirst() + queue.getQueueCount();
    }

    private static void dropBefore(Notifications.Builder queue, long number) {
        if (number > queue.getFirst()) {
            var kept = queue.getQueueList().stream()
                    .skip(number - queue.getFirst())
                    .toList();
            queue.clearQueue().addAllQueue(kept).setFirst(number);
        }
    }
}

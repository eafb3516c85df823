package dev.muster.manager.monitoring.notify;

import dev.muster.api.Notifications;
import dev.muster.api.NotificationsOrBuilder;
import dev.muster.api.ReceiverProgress;
import dev.muster.api.Timestamps;
import dev.muster.api.text.ShownText;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The replicated queue of messages. A message stays until each receiver has got past it. Each method changes only its argument.
 */
public final class NotificationQueue {
    public static final String TEST = "This is a test of Muster's notifications.";

    /** While the cluster has no receiver, the place at which the next one starts is stored under this name. */
    public static final String NO_RECEIVER = "";

    private static final int MAX_MESSAGES = 200;
    private static final int MAX_LENGTH = 1000;

    private NotificationQueue() {}

    /** A full queue drops its oldest message. Only the first line is taken: others may be a program's output. */
    public static void add(Notifications.Builder queue, String text) {
        add(queue, text, List.of());
    }

    /**
     * Adds a message with advice.
     *
     * @param ways the lines that follow the text
     */
    public static void add(Notifications.Builder queue, String text, List<String> ways) {
        queue.addQueue(line(text) + ways.stream().map(way -> "\n- " + line(way)).collect(Collectors.joining()));
        dropBefore(queue, end(queue) - MAX_MESSAGES);
    }

    private static String line(String text) {
        var line = ShownText.line(text.lines().findFirst().orElse("")).strip();
        boolean fits = line.codePointCount(0, line.length()) <= MAX_LENGTH;
        return fits ? line : line.substring(0, line.offsetByCodePoints(0, MAX_LENGTH)) + "…";
    }

    /** A receiver without a stored progress waits for the whole queue. */
    public static ReceiverProgress progress(NotificationsOrBuilder queue, String receiver) {
        var progress = queue.getReceiversOrDefault(
                receiver,
                ReceiverProgress.newBuilder().setDelivered(queue.getFirst()).build());
        return progress.toBuilder()
                .setNext(Math.max(progress.getNext(), queue.getFirst()))
                .build();
    }

    /** The messages that the receiver has yet to get. */
    public static List<String> waiting(NotificationsOrBuilder queue, String receiver) {
        return queue.getQueueList().stream()
                .skip(progress(queue, receiver).getNext() - queue.getFirst())
                .toList();
    }

    /** Moves a receiver on to {@code next}, if it is not there yet. It has missed the messages from {@code delivered}. */
    public static void advance(Notifications.Builder queue, String receiver, long next, long delivered) {
        var progress = progress(queue, receiver).toBuilder();
        progress.setNext(Math.max(progress.getNext(), next)).setDelivered(Math.max(progress.getDelivered(), delivered));
        put(queue, receiver, progress.build());
    }

    /** Records that the receiver has dealt with all messages before this number. */
    public static void delivered(Notifications.Builder queue, String receiver, long end) {
        advance(queue, receiver, end, end);
        put(
                queue,
                receiver,
                progress(queue, receiver).toBuilder()
                        .clearError()
                        .clearFailingSince()
                        .build());
    }

    public static void failed(Notifications.Builder queue, String receiver, String error, Instant now) {
        var progress = progress(queue, receiver).toBuilder().setError(error);
        if (!progress.hasFailingSince()) {
            progress.setFailingSince(Timestamps.of(now));
        }
        put(queue, receiver, progress.build());
    }

    private static void put(Notifications.Builder queue, String receiver, ReceiverProgress progress) {
        dropDelivered(queue.putReceivers(receiver, progress));
    }

    private static void dropDelivered(Notifications.Builder queue) {
        dropBefore(
                queue,
                queue.getReceiversMap().values().stream()
                        .mapToLong(ReceiverProgress::getNext)
                        .min()
                        .orElseThrow());
    }

    /**
     * After a change of the setting. A new receiver gets the messages that no other has got. Numbers go on, because a
     * delivery may be under way.
     */
    public static void switched(Notifications.Builder queue, List<String> before, List<String> after) {
        var old = queue.build();
        var start = before.stream()
                .map(name -> progress(old, name))
                .max(Comparator.comparingLong(ReceiverProgress::getNext))
                .orElseGet(() -> progress(old, NO_RECEIVER))
                .toBuilder()
                .clearError()
                .clearFailingSince()
                .build();
        Function<String, ReceiverProgress> kept = name -> before.contains(name) ? progress(old, name) : start;
        queue.clearReceivers();
        if (after.isEmpty()) {
            delivered(queue.clearOpen(), NO_RECEIVER, end(queue));
            return;
        }
        after.forEach(name -> queue.putReceivers(name, kept.apply(name)));
        dropDelivered(queue);
        if (!before.containsAll(after)) {
            add(
                    queue,
                    after.size() == 1
                            ? "Muster will send its notifications here."
                            : "Muster will send its notifications to these receivers: " + String.join(", ", after)
                                    + ".");
        }
    }

    /** The number of the next message that is added. */
    public static long end(NotificationsOrBuilder queue) {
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

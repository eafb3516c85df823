package dev.muster.manager.notify;

import dev.muster.api.Cluster;
import dev.muster.api.ClusterName;
import dev.muster.api.Notifications;
import dev.muster.api.Secret;
import dev.muster.api.ShownText;
import dev.muster.api.Timestamps;
import dev.muster.manager.certificates.Outbound;
import dev.muster.manager.loop.LeaderTerm;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.Proposer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.function.Consumer;

/**
 * Delivers the queued messages in order, during one term. A message leaves the queue after the receiver has taken it,
 * so it comes twice if the answer is lost or the leader changes in between. One thread.
 */
public final class NotificationSender {
    private static final System.Logger LOG = System.getLogger(NotificationSender.class.getName());

    /** Slack takes about one request a second. */
    private static final Duration PASS_INTERVAL = Duration.ofSeconds(1);

    /** Keeps a request below 4,000 characters, which chats show as one message. */
    private static final int MESSAGES_PER_REQUEST = 10;

    private static final int FIRST_RETRY_PASSES = 5;
    private static final int MAX_RETRY_PASSES = 300;

    private final ClusterStates states;
    private final Proposer proposer;
    private final SlackWebhook webhook;
    private final InstantSource clock;

    /** Ahead of the state if a delivery could not be recorded yet. */
    private long delivered;

    private String secretId = "";
    private int retryPasses;
    private int passesLeft;

    NotificationSender(ClusterStates states, Proposer proposer, SlackWebhook webhook, InstantSource clock) {
        this.states = states;
        this.proposer = proposer;
        this.webhook = webhook;
        this.clock = clock;
    }

    /** Runs until the term closes. */
    public static void begin(LeaderTerm term, Outbound outbound, InstantSource clock) {
        var sender = new NotificationSender(
                term.states(), term.proposer(), new SlackWebhook(outbound, Duration.ofSeconds(10)), clock);
        term.repeat("notifications", PASS_INTERVAL, () -> {
            sender.pass();
            return true;
        });
    }

    void pass() {
        var state = states.current();
        var cluster = state.cluster().orElse(Cluster.getDefaultInstance());
        if (delivered > cluster.getNotifications().getDelivered()) {
            write(queue -> NotificationQueue.delivered(queue, delivered));
        } else if (cluster.getNotifications().getQueueCount() == 0) {
            retryPasses = 0;
        } else {
            var secret = state.secretNamed(cluster.getSpec().getNotifySecret()).orElse(Secret.getDefaultInstance());
            if (!secret.getId().equals(secretId)) {
                secretId = secret.getId();
                retryPasses = 0;
            }
            if (retryPasses == 0 || --passesLeft <= 0) {
                send(cluster, secret);
            }
        }
    }

    private void send(Cluster cluster, Secret secret) {
        var queued = cluster.getNotifications();
        int count = Math.min(queued.getQueueCount(), MESSAGES_PER_REQUEST);
        var lines = new ArrayList<>(queued.getQueueList().subList(0, count));
        if (queued.getFirst() > queued.getDelivered()) {
            lines.addFirst("Earlier messages were dropped from the full queue: "
                    + (queued.getFirst() - queued.getDelivered()));
        }
        var name = ShownText.line(ClusterName.of(cluster.getSpec()));
        lines.replaceAll(line -> name.isEmpty() ? line : "[" + name + "] " + line);
        var error = webhook.post(secret, String.join("\n", lines));
        if (error.isEmpty()) {
            retryPasses = 0;
            delivered = queued.getFirst() + count;
            write(queue -> NotificationQueue.delivered(queue, delivered));
        } else if (!Thread.currentThread().isInterrupted()) {
            retryPasses = Math.clamp(2L * retryPasses, FIRST_RETRY_PASSES, MAX_RETRY_PASSES);
            passesLeft = retryPasses;
            write(queue -> failed(queue, error.get()));
        }
    }

    /** The queue is empty if notifications were turned off meanwhile. */
    private void failed(Notifications.Builder queue, String error) {
        if (queue.getQueueCount() > 0 && !queue.getError().equals(error)) {
            LOG.log(System.Logger.Level.WARNING, "notifications are not delivered: {0}", error);
            queue.setError(error)
                    .setFailingSince(
                            queue.hasFailingSince() ? queue.getFailingSince() : Timestamps.of(clock.instant()));
        }
    }

    /** If the change is not accepted, a later pass makes it again. */
    private void write(Consumer<Notifications.Builder> change) {
        var stored = states.current().cluster().orElseThrow();
        var next = stored.toBuilder();
        change.accept(next.getNotificationsBuilder());
        if (!next.getNotifications().equals(stored.getNotifications())) {
            proposer.propose(new ChangeSetBuilder(clock.instant(), "notifications")
                    .update(next.build())
                    .build());
        }
    }
}

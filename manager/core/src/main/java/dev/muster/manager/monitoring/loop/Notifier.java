package dev.muster.manager.monitoring.loop;

import dev.muster.api.Cluster;
import dev.muster.api.ClusterName;
import dev.muster.api.Notifications;
import dev.muster.api.Secret;
import dev.muster.api.ShownText;
import dev.muster.api.Timestamps;
import dev.muster.dial.Outbound;
import dev.muster.manager.loop.LeaderTerm;
import dev.muster.manager.monitoring.health.HealthCache;
import dev.muster.manager.monitoring.notify.NotificationQueue;
import dev.muster.manager.monitoring.notify.SlackWebhook;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.Proposer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.StringJoiner;

/**
 * Queues the messages that are due and delivers them in order, during one term. A message leaves the queue after the
 * receiver has taken it, so it comes twice if the answer is lost or the leader changes in between. While the queue cannot
 * be stored, as on a full disk, it is kept in memory: that is when messages matter most. One thread.
 */
public final class Notifier {
    private static final System.Logger LOG = System.getLogger(Notifier.class.getName());

    /** Slack takes about one request a second. */
    private static final Duration PASS_INTERVAL = Duration.ofSeconds(1);

    /** Discord takes 2,000 characters, and escaping makes a text longer. */
    private static final int MAX_REQUEST_CHARS = 1500;

    private static final int FIRST_RETRY_PASSES = 5;
    private static final int MAX_RETRY_PASSES = 300;

    private final ClusterStates states;
    private final Proposer proposer;
    private final HealthCache health;
    private final SlackWebhook webhook;
    private final InstantSource clock;
    private final NotifyPlan plan = new NotifyPlan();

    /** The queue as it was last read, and as it is. They differ until a write has succeeded. */
    private Notifications stored = Notifications.getDefaultInstance();

    private Notifications.Builder queue = stored.toBuilder();

    /** The messages before this number are sent one by one, since the receiver has refused them together. */
    private long singlyUntil;

    /** The end of the dropped messages of which a request has told, so that a notice alone is sent only once. */
    private long noticedUntil;

    private String secretId = "";
    private int retryPasses;
    private int passesLeft;

    Notifier(ClusterStates states, Proposer proposer, HealthCache health, SlackWebhook webhook, InstantSource clock) {
        this.states = states;
        this.proposer = proposer;
        this.health = health;
        this.webhook = webhook;
        this.clock = clock;
    }

    /** Runs until the term closes. */
    public static void begin(LeaderTerm term, HealthCache health, Outbound outbound, InstantSource clock) {
        var notifier = new Notifier(
                term.states(), term.proposer(), health, new SlackWebhook(outbound, Duration.ofSeconds(10)), clock);
        term.repeat("notifications", PASS_INTERVAL, () -> {
            notifier.pass();
            return true;
        });
    }

    /** An error does not end the notifications: the next pass tries again. */
    void pass() {
        try {
            queueAndSend();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "notifications have failed, and are tried again", e);
        }
    }

    private void queueAndSend() {
        var state = states.current();
        var cluster = state.cluster().orElse(Cluster.getDefaultInstance());
        if (cluster.getSpec().getNotifySecret().isEmpty()
                || !cluster.getNotifications().equals(stored)) {
            stored = cluster.getNotifications();
            queue = stored.toBuilder();
        }
        if (cluster.getSpec().getNotifySecret().isEmpty()) {
            return;
        }
        plan.queue(health.of(state), queue);
        save();
        var secret = state.secretNamed(cluster.getSpec().getNotifySecret()).orElse(Secret.getDefaultInstance());
        if (queue.getQueueCount() == 0 || !secret.getId().equals(secretId)) {
            secretId = secret.getId();
            retryPasses = 0;
        }
        boolean noticeDue = queue.getFirst() > Math.max(queue.getDelivered(), noticedUntil);
        if ((queue.getQueueCount() > 0 || noticeDue) && (retryPasses == 0 || --passesLeft <= 0)) {
            send(ShownText.line(ClusterName.of(cluster.getSpec())), secret);
            save();
        }
    }

    private void send(String cluster, Secret secret) {
        var prefix = cluster.isEmpty() ? "" : "[" + cluster + "] ";
        var text = new StringJoiner("\n");
        if (queue.getFirst() > queue.getDelivered()) {
            text.add(prefix + "Earlier messages were dropped: " + (queue.getFirst() - queue.getDelivered()));
            noticedUntil = queue.getFirst();
        }
        int count = 0;
        for (var message : queue.getQueueList()) {
            if (count > 0
                    && (queue.getFirst() < singlyUntil
                            || text.length() + prefix.length() + message.length() >= MAX_REQUEST_CHARS)) {
                break;
            }
            text.add(prefix + message);
            count++;
        }
        var failure = webhook.post(secret, text.toString());
        if (failure.isEmpty()) {
            retryPasses = 0;
            NotificationQueue.delivered(queue, queue.getFirst() + count);
        } else if (!Thread.currentThread().isInterrupted()) {
            failed(failure.get(), count);
        }
    }

    private void failed(SlackWebhook.Failure failure, int messages) {
        if (!queue.getError().equals(failure.text())) {
            LOG.log(System.Logger.Level.WARNING, "notifications are not delivered: {0}", failure.text());
            queue.setError(failure.text())
                    .setFailingSince(
                            queue.hasFailingSince() ? queue.getFailingSince() : Timestamps.of(clock.instant()));
        }
        if (!failure.refusesText()) {
            retryPasses = Math.clamp(2L * retryPasses, FIRST_RETRY_PASSES, MAX_RETRY_PASSES);
            passesLeft = retryPasses;
        } else if (messages > 1) {
            singlyUntil = queue.getFirst() + messages;
        } else if (messages == 1) {
            LOG.log(System.Logger.Level.WARNING, "a notification is dropped: {0}", queue.getQueue(0));
            NotificationQueue.dropBefore(queue, queue.getFirst() + 1);
        }
    }

    /** A user's change of the setting changes the queue too, and wins. */
    private void save() {
        var cluster = states.current().cluster().orElseThrow();
        var next = queue.build();
        if (!next.equals(stored)
                && cluster.getNotifications().equals(stored)
                && proposer.propose(new ChangeSetBuilder(clock.instant(), "notifications")
                                .update(cluster.toBuilder()
                                        .setNotifications(next)
                                        .build())
                                .build())
                        instanceof ProposalResult.Accepted) {
            stored = next;
        }
    }
}

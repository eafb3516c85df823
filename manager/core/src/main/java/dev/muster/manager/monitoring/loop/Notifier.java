package dev.muster.manager.monitoring.loop;

import static java.lang.System.Logger.Level.WARNING;

import dev.muster.api.Cluster;
import dev.muster.api.Notifications;
import dev.muster.api.Secret;
import dev.muster.host.Backoff;
import dev.muster.manager.loop.LeaderJob;
import dev.muster.manager.monitoring.health.HealthCache;
import dev.muster.manager.monitoring.health.NodeHealth;
import dev.muster.manager.monitoring.notify.NotificationQueue;
import dev.muster.manager.monitoring.notify.Receivers;
import dev.muster.manager.monitoring.notify.Webhooks;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.proposal.Proposer;
import dev.muster.manager.state.settings.ClusterSettings;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * Queues the messages that are due and delivers them in order, during one term. Each receiver has its own runs, so none
 * waits for another. It gets past a message after it has taken it, so that comes twice if the answer is lost or the leader
 * changes in between. While the queue cannot be stored, as on a full disk, it is kept in memory: that is when messages
 * matter most. This object's lock guards all fields, and is never held during a write or a delivery.
 */
public final class Notifier implements LeaderJob {
    private static final System.Logger LOG = System.getLogger(Notifier.class.getName());

    /** Slack takes about one request a second. */
    private static final Duration MIN_PAUSE = Duration.ofSeconds(1);

    /** Discord takes 2,000 characters, and escaping makes a text longer. */
    private static final int MAX_REQUEST_CHARS = 1500;

    private static final Backoff RETRIES = new Backoff(Duration.ofSeconds(5), Duration.ofMinutes(5));
    private static final Lane SAVE = new Lane("save", 1);

    /** With room for the last runs of receivers that were just replaced. */
    private static final Lane SEND = new Lane("send", 2 * ClusterSettings.MAX_RECEIVERS);

    /** A boundary: {@link Receivers#post}. */
    public interface Webhook {
        Optional<Webhooks.Failure> post(Secret secret, String text);
    }

    private final ClusterStates states;
    private final Proposer proposer;
    private final HealthCache health;
    private final Webhook webhook;
    private final InstantSource clock;
    private final NotifyPlan plan = new NotifyPlan();

    /** The queue as it was last read, and as it is. They differ until a write has succeeded. */
    private Notifications stored = Notifications.getDefaultInstance();

    private Notifications.Builder queue = stored.toBuilder();

    private final Map<String, Sender> senders = new LinkedHashMap<>();
    private String prefix = "";
    private boolean saving;

    /** Each write would wait for its time limit, and hold up the message that says why. */
    private boolean logHangs;

    public Notifier(ClusterStates states, Proposer proposer, HealthCache health, Webhook webhook, InstantSource clock) {
        this.states = states;
        this.proposer = proposer;
        this.health = health;
        this.webhook = webhook;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "notifications";
    }

    @Override
    public synchronized List<Work> plan(ClusterState state, Instant now, Runs runs) {
        refresh();
        if (senders.isEmpty()) {
            return List.of();
        }
        var current = health.of(state);
        plan.queue(current, queue);
        logHangs = current.problems().stream().anyMatch(NodeHealth::isHungLog);
        var work = new ArrayList<Work>();
        senders.values().forEach(sender -> work.add(sender.work(states.current())));
        work.add(new Work("save", SAVE, queue.build().equals(stored) ? Instant.MAX : now, MIN_PAUSE, this::save));
        return work;
    }

    /** A user's change of the setting or failed test changes the queue too, and wins. Only deliveries are kept. */
    private synchronized void refresh() {
        if (saving) {
            return;
        }
        var cluster = states.current().cluster().orElse(Cluster.getDefaultInstance());
        var names = ClusterSettings.receivers(cluster.getSpec());
        prefix = Webhooks.prefix(cluster.getSpec());
        senders.keySet().retainAll(names);
        if (names.isEmpty() || !cluster.getNotifications().equals(stored)) {
            var before = queue;
            // A number that was never stored may now belong to another message.
            long same = NotificationQueue.end(stored);
            stored = cluster.getNotifications();
            queue = stored.toBuilder();
            for (var sender : senders.values()) {
                var progress = NotificationQueue.progress(before, sender.name);
                NotificationQueue.advance(
                        queue,
                        sender.name,
                        Math.min(progress.getNext(), same),
                        Math.min(progress.getDelivered(), same));
                sender.sendsUntil = Math.min(sender.sendsUntil, same);
            }
        }
        names.forEach(name -> senders.computeIfAbsent(name, Sender::new));
    }

    private void save() {
        Cluster next;
        synchronized (this) {
            refresh();
            var cluster = states.current().cluster().orElseThrow();
            if (saving
                    || logHangs
                    || queue.build().equals(stored)
                    || !cluster.getNotifications().equals(stored)) {
                return;
            }
            next = cluster.toBuilder().setNotifications(queue).build();
            saving = true;
        }
        boolean accepted = false;
        try {
            var change = new ChangeSetBuilder(clock.instant(), name()).update(next);
            accepted = proposer.propose(change.build()) instanceof ProposalResult.Accepted;
        } finally {
            synchronized (this) {
                stored = accepted ? next.getNotifications() : stored;
                saving = false;
            }
        }
    }

    /** The deliveries to one receiver. */
    private final class Sender {
        private final String name;
        private String secretId = "";
        private Duration retryPause = Duration.ZERO;

        /** The messages before this number are sent one by one, since the receiver has refused them together. */
        private long singlyUntil;

        /** The number after the last message of the delivery that is under way, and how many messages that has. */
        private long sendsUntil;

        private int count;

        Sender(String name) {
            this.name = name;
        }

        Work work(ClusterState state) {
            var secret = state.secretNamed(name).orElse(Secret.getDefaultInstance());
            if (!isDue() || !secret.getId().equals(secretId)) {
                secretId = secret.getId();
                retryPause = Duration.ZERO;
            }
            var pause = retryPause.isZero() ? MIN_PAUSE : retryPause;
            return new Work("send to " + name, SEND, isDue() ? Instant.EPOCH : Instant.MAX, pause, () -> {
                save();
                begin().ifPresent(text -> end(webhook.post(secret, text)));
                save();
            });
        }

        private boolean isDue() {
            var progress = NotificationQueue.progress(queue, name);
            return progress.getDelivered() < NotificationQueue.end(queue)
                    || !progress.getError().isEmpty();
        }

        /** A receiver that has only failed a test gets that again. */
        private Optional<String> begin() {
            synchronized (Notifier.this) {
                if (!equals(senders.get(name)) || !isDue()) {
                    return Optional.empty();
                }
                var progress = NotificationQueue.progress(queue, name);
                long dropped = progress.getNext() - progress.getDelivered();
                var text = new StringJoiner("\n");
                if (dropped > 0) {
                    text.add(prefix + "Earlier messages were dropped: " + dropped);
                }
                count = 0;
                for (var message : NotificationQueue.waiting(queue, name)) {
                    if (count > 0
                            && (progress.getNext() < singlyUntil
                                    || text.length() + prefix.length() + message.length() >= MAX_REQUEST_CHARS)) {
                        break;
                    }
                    text.add(prefix + message);
                    count++;
                }
                sendsUntil = progress.getNext() + count;
                return Optional.of(text.length() == 0 ? prefix + NotificationQueue.TEST : text.toString());
            }
        }

        private void end(Optional<Webhooks.Failure> failure) {
            synchronized (Notifier.this) {
                refresh();
                if (!equals(senders.get(name))) {
                    return;
                }
                if (failure.isEmpty()) {
                    retryPause = Duration.ZERO;
                    NotificationQueue.delivered(queue, name, sendsUntil);
                } else if (!Thread.currentThread().isInterrupted()) {
                    failed(failure.get());
                }
            }
        }

        private void failed(Webhooks.Failure failure) {
            var progress = NotificationQueue.progress(queue, name);
            if (!progress.getError().equals(failure.text())) {
                LOG.log(WARNING, "cannot deliver notifications to {0}: {1}", name, failure.text());
                NotificationQueue.failed(queue, name, failure.text(), clock.instant());
            }
            boolean refused = failure.refusesText() && count > 0;
            retryPause = refused ? Duration.ZERO : RETRIES.next(retryPause);
            if (refused && count > 1) {
                singlyUntil = sendsUntil;
            } else if (refused && progress.getNext() < sendsUntil) {
                var message = NotificationQueue.waiting(queue, name).getFirst();
                LOG.log(WARNING, "dropped a notification that {0} refused: {1}", name, message);
                NotificationQueue.advance(queue, name, sendsUntil, 0);
            }
        }
    }
}

package dev.muster.manager.monitoring.loop;

import dev.muster.api.Cluster;
import dev.muster.api.Secret;
import dev.muster.api.ShownText;
import dev.muster.manager.monitoring.notify.Webhooks;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells the receiver of notifications that this manager has no leader, which no leader can do. The usual remedies restart
 * the manager, so a local file says that an end has to be reported. Every manager runs one, on its own thread.
 */
public final class OutageNotifier implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(OutageNotifier.class.getName());

    /** Longer than an election, or the restart of a daemon. */
    private static final Duration DELAY = Duration.ofMinutes(1);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final Duration RETRY = Duration.ofSeconds(30);

    /** A time without a leader. {@code cause}: which managers are missing; empty if a majority responds. */
    public record Outage(Instant since, String cause) {}

    /** Where the messages go, and how they name this manager. */
    private record Receiver(Optional<Secret> secret, String prefix, String subject) {}

    private final String nodeId;
    private final Supplier<ClusterState> newestState;
    private final Notifier.Webhook webhook;
    private final Path reported;
    private final CountDownLatch closed = new CountDownLatch(1);
    private @Nullable Receiver receiver;
    private @Nullable Instant reportedAt;
    private boolean endIsDue;
    private Instant failedAt = Instant.EPOCH;
    private String error = "";

    /** @param newestState needs no leader; is asked once in an outage, as it may be slow */
    public OutageNotifier(String nodeId, Supplier<ClusterState> newestState, Notifier.Webhook webhook, Path directory) {
        this.nodeId = nodeId;
        this.newestState = newestState;
        this.webhook = webhook;
        this.reported = directory.resolve("outage-reported");
        this.endIsDue = Files.exists(reported);
    }

    public void start(Supplier<Optional<Outage>> outage, InstantSource clock) {
        Thread.ofVirtual().name("outage-notifier").start(() -> {
            try {
                while (!closed.await(CHECK_INTERVAL.toSeconds(), TimeUnit.SECONDS)) {
                    check(outage.get(), clock.instant());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    void check(Optional<Outage> outage, Instant now) {
        if (outage.isEmpty()) {
            if (!endIsDue || send("Resolved: ", " has a leader again", now)) {
                reportedAt = null;
                receiver = null;
                setEndDue(false);
            }
        } else if (!now.isBefore(outage.get().since().plus(DELAY))
                && (reportedAt == null || NotifyPlan.isReminderDue(reportedAt, now))
                && send(reportedAt == null ? "" : "Still failing: ", text(outage.get()), now)) {
            reportedAt = now;
            setEndDue(true);
        }
    }

    private void setEndDue(boolean due) {
        if (due == endIsDue) {
            return;
        }
        endIsDue = due;
        try {
            if (due) {
                Files.writeString(reported, "");
            } else {
                Files.deleteIfExists(reported);
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot update {0}: {1}", reported, e.toString());
        }
    }

    private static String text(Outage outage) {
        return (outage.cause().isEmpty()
                        ? " has no leader, although most managers respond."
                        : " has no majority. " + Words.sentence(outage.cause()))
                + " Unless the others have a leader, no task is started, and no other problem is reported."
                + " Run muster status on each manager.";
    }

    /** False if it has to be tried again. */
    private boolean send(String before, String after, Instant now) {
        if (Duration.between(failedAt, now).abs().compareTo(RETRY) < 0) {
            return false;
        }
        String failure;
        try {
            var to = receiver == null ? receiver(newestState.get()) : receiver;
            receiver = to;
            var text = to.prefix() + ShownText.line(before + to.subject() + after);
            failure = to.secret()
                    .flatMap(secret -> webhook.post(secret, text))
                    .map(Webhooks.Failure::text)
                    .orElse("");
        } catch (RuntimeException e) {
            failure = String.valueOf(e.getMessage());
        }
        if (!failure.isEmpty()) {
            failedAt = now;
            if (!failure.equals(error)) {
                LOG.log(System.Logger.Level.WARNING, "cannot deliver a notification about the leader: {0}", failure);
            }
        }
        error = failure;
        return failure.isEmpty();
    }

    private Receiver receiver(ClusterState state) {
        var spec = state.cluster().orElse(Cluster.getDefaultInstance()).getSpec();
        var name = state.node(nodeId)
                .map(node -> node.getDescription().getHostname())
                .orElse("");
        return new Receiver(
                state.secretNamed(spec.getNotifySecret()),
                Webhooks.prefix(spec),
                "Manager " + (name.isEmpty() ? nodeId : name));
    }

    @Override
    public void close() {
        closed.countDown();
    }
}

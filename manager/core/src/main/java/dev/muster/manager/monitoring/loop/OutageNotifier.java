package dev.muster.manager.monitoring.loop;

import dev.muster.api.Cluster;
import dev.muster.api.Secret;
import dev.muster.api.text.ShownText;
import dev.muster.manager.monitoring.notify.Webhooks;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.UnconfirmedRestores;
import dev.muster.manager.state.settings.ClusterSettings;
import dev.muster.manager.text.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells the receivers of notifications that this manager has no leader, which no leader can do. The usual remedies restart
 * the manager, so a local file says that an end has to be reported. Every manager runs one. Each receiver is checked on
 * a thread of its own, so that none waits for another.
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
    private record Setting(List<Secret> secrets, String prefix, String subject) {}

    private final String nodeId;
    private final Supplier<ClusterState> newestState;
    private final Notifier.Webhook webhook;
    private final List<Slot> slots = new ArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private @Nullable Setting setting;
    private Optional<Instant> readIn = Optional.empty();

    /** @param newestState needs no leader; is asked once in an outage, as it may be slow */
    public OutageNotifier(String nodeId, Supplier<ClusterState> newestState, Notifier.Webhook webhook, Path directory) {
        this.nodeId = nodeId;
        this.newestState = newestState;
        this.webhook = webhook;
        for (int index = 0; index < ClusterSettings.MAX_RECEIVERS; index++) {
            slots.add(new Slot(index, directory.resolve("outage-reported" + (index == 0 ? "" : "-" + index))));
        }
    }

    public void start(Supplier<Optional<Outage>> outage, InstantSource clock) {
        Thread.ofVirtual().name("outage-notifier").start(() -> {
            try {
                while (!closed.await(CHECK_INTERVAL.toSeconds(), TimeUnit.SECONDS)) {
                    check(outage.get(), clock.instant(), Thread::startVirtualThread);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    void check(Optional<Outage> outage, Instant now, Executor threads) {
        for (var slot : slots) {
            if (slot.busy.compareAndSet(false, true)) {
                threads.execute(() -> {
                    try {
                        slot.check(outage, now);
                    } finally {
                        slot.busy.set(false);
                    }
                });
            }
        }
    }

    private static String text(Outage outage) {
        return (outage.cause().isEmpty()
                        ? " has no leader, although most managers respond."
                        : " has no majority. " + Words.sentence(outage.cause()))
                + " Unless the others have a leader, no task is started, and no other problem is reported."
                + " Run muster status on each manager.";
    }

    private synchronized Setting setting(Optional<Outage> outage) {
        if (setting == null || !outage.map(Outage::since).equals(readIn)) {
            var state = newestState.get();
            var spec = state.cluster().orElse(Cluster.getDefaultInstance()).getSpec();
            var name = state.node(nodeId)
                    .map(node -> node.getDescription().getHostname())
                    .orElse("");
            var secrets = ClusterSettings.receivers(spec).stream()
                    .filter(_ -> !UnconfirmedRestores.isIn(state))
                    .flatMap(receiver -> state.secretNamed(receiver).stream())
                    .toList();
            setting = new Setting(secrets, Webhooks.prefix(spec), "Manager " + (name.isEmpty() ? nodeId : name));
            readIn = outage.map(Outage::since);
        }
        return setting;
    }

    @Override
    public void close() {
        closed.countDown();
    }

    /** What the receiver at one place in the setting has been told. One check at a time. */
    private final class Slot {
        private final int index;
        private final Path reported;
        private final AtomicBoolean busy = new AtomicBoolean();
        private @Nullable Setting to;
        private @Nullable Instant reportedAt;
        private boolean endIsDue;
        private Instant failedAt = Instant.EPOCH;
        private String error = "";

        Slot(int index, Path reported) {
            this.index = index;
            this.reported = reported;
            this.endIsDue = Files.exists(reported);
        }

        void check(Optional<Outage> outage, Instant now) {
            if (outage.isEmpty()) {
                if (!endIsDue || send(outage, "Resolved: ", now)) {
                    reportedAt = null;
                    to = null;
                    setEndDue(false);
                }
            } else if (!now.isBefore(outage.get().since().plus(DELAY))
                    && (reportedAt == null || NotifyPlan.isReminderDue(reportedAt, now))
                    && send(outage, reportedAt == null ? "" : "Still failing: ", now)) {
                reportedAt = now;
                setEndDue(to != null && index < to.secrets().size());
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

        /** False if it has to be tried again. */
        private boolean send(Optional<Outage> outage, String before, Instant now) {
            if (Duration.between(failedAt, now).abs().compareTo(RETRY) < 0) {
                return false;
            }
            String failure = "";
            try {
                var known = to == null ? setting(outage) : to;
                to = known;
                if (index < known.secrets().size()) {
                    var secret = known.secrets().get(index);
                    var after = outage.map(OutageNotifier::text).orElse(" has a leader again");
                    failure = webhook.post(secret, known.prefix() + ShownText.line(before + known.subject() + after))
                            .map(why -> secret.getSpec().getAnnotations().getName() + ": " + why.text())
                            .orElse("");
                }
            } catch (RuntimeException e) {
                failure = String.valueOf(e.getMessage());
            }
            if (!failure.isEmpty()) {
                failedAt = now;
                if (!failure.equals(error)) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "cannot deliver a notification about the leader: {0}",
                            failure);
                }
            }
            error = failure;
            return failure.isEmpty();
        }
    }
}

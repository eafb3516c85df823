package dev.muster.manager.control.node;

import dev.muster.api.Names;
import dev.muster.api.Secret;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.RestoreCheck;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.monitoring.notify.NotificationQueue;
import dev.muster.manager.monitoring.notify.Receivers;
import dev.muster.manager.monitoring.notify.Webhooks;
import dev.muster.manager.state.settings.ClusterSettings;
import dev.muster.manager.text.Words;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BiFunction;

/**
 * What this manager sends at once when a user asks, so that the user gets the result. Any thread; blocks, and throws
 * {@link ControlFailure}.
 */
public record Deliveries(Transactions transactions, Senders senders, InstantSource clock) {

    /**
     * The ways out of this manager.
     *
     * @param webhook {@link Receivers#post}
     * @param state sends the cluster's state to the backup target
     */
    public record Senders(BiFunction<Secret, String, Optional<Webhooks.Failure>> webhook, Runnable state) {}

    /**
     * Bypasses the queue, which may be waiting for a retry. A failure is recorded like that of any delivery, and the leader
     * retries until the receiver works again.
     */
    public void testNotification() {
        var state = transactions.read();
        RestoreCheck.requireConfirmed(state);
        var spec = Lookup.cluster(state).getSpec();
        var sent = new LinkedHashMap<Secret, FutureTask<Optional<Webhooks.Failure>>>();
        for (var name : ClusterSettings.receivers(spec)) {
            var secret = state.secretNamed(name).orElseThrow();
            var test = new FutureTask<>(
                    () -> senders.webhook().apply(secret, Webhooks.prefix(spec) + NotificationQueue.TEST));
            Thread.ofVirtual().name("test-notification").start(test);
            sent.put(secret, test);
        }
        if (sent.isEmpty()) {
            throw ControlFailure.precondition("the cluster has no receiver of notifications");
        }
        var failed = new ArrayList<String>();
        var accepted = new ArrayList<String>();
        sent.forEach((secret, test) -> result(test)
                .ifPresentOrElse(
                        failure -> {
                            recordFailure(secret, failure.text());
                            failed.add("to " + Names.of(secret) + ": " + failure.text());
                        },
                        () -> accepted.add(Names.of(secret))));
        if (!failed.isEmpty()) {
            throw ControlFailure.precondition("the test message was not delivered " + String.join("; nor ", failed)
                    + (accepted.isEmpty() ? "" : ". It was delivered to " + Words.list(accepted)));
        }
    }

    /** Each delivery has its own time limit. */
    private static Optional<Webhooks.Failure> result(FutureTask<Optional<Webhooks.Failure>> test) {
        try {
            return test.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a test of notifications has failed", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw ControlFailure.unavailable("the test was interrupted");
        }
    }

    private void recordFailure(Secret secret, String error) {
        transactions.commit("TestNotification", (state, changes) -> {
            var cluster = Lookup.cluster(state).toBuilder();
            var names = ClusterSettings.receivers(cluster.getSpec());
            var name = Names.of(secret);
            if (names.contains(name) && state.secretNamed(name).equals(Optional.of(secret))) {
                NotificationQueue.failed(cluster.getNotificationsBuilder(), name, error, clock.instant());
                changes.update(cluster.build());
            }
            return changes;
        });
    }
}

package dev.muster.manager.control.node;

import dev.muster.api.ClusterName;
import dev.muster.api.Secret;
import dev.muster.api.ShownText;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.monitoring.notify.SlackWebhook;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * What this manager sends at once when a user asks, so that the user gets the result. Any thread; blocks, and throws
 * {@link ControlFailure}.
 */
public record Deliveries(Transactions transactions, Senders senders) {

    /**
     * @param webhook {@link SlackWebhook#post}
     * @param state sends the cluster's state to the backup target
     */
    public record Senders(BiFunction<Secret, String, Optional<SlackWebhook.Failure>> webhook, Runnable state) {}

    /** Passes the queue, which may be waiting for a retry. */
    public void testNotification() {
        var state = transactions.read();
        var spec = Lookup.cluster(state).getSpec();
        var secret = state.secretNamed(spec.getNotifySecret())
                .orElseThrow(() -> ControlFailure.precondition("the cluster has no receiver of notifications"));
        var name = ShownText.line(ClusterName.of(spec));
        var text = (name.isEmpty() ? "" : "[" + name + "] ") + "This is a test of Muster's notifications.";
        senders.webhook().apply(secret, text).ifPresent(failure -> {
            throw ControlFailure.precondition("the test message was not delivered: " + failure.text());
        });
    }
}

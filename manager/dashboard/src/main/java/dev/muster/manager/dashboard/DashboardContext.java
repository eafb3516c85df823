package dev.muster.manager.dashboard;

import dev.muster.http.Exchange;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.gate.Views;
import dev.muster.manager.dashboard.view.Failures;
import dev.muster.manager.dashboard.view.Freshness;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The dashboard's access to the cluster, for reading and for changes. Any thread.
 *
 * @param views what each caller may read of this manager's state
 * @param failures task failures of the last hour, by service id
 * @param control the same calls that the command makes
 * @param host this manager's display name
 * @param contact this manager's contact with the other managers
 */
public record DashboardContext(
        Views views,
        Supplier<Map<String, Failures>> failures,
        Supplier<Control> control,
        String host,
        Supplier<Freshness.Contact> contact,
        InstantSource clock) {
    /** The calls of the user who has sent the request. */
    Calls calls(Exchange exchange) {
        return new Calls(control.get(), exchange.caller());
    }
}

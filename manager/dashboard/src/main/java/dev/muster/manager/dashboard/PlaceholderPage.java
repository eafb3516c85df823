package dev.muster.manager.dashboard;

import dev.muster.http.Exchange;
import dev.muster.http.Handler;
import dev.muster.manager.dashboard.page.JteplaceholderGenerated;
import dev.muster.manager.dashboard.view.Freshness;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The placeholder on the dashboard's port while this host cannot serve the dashboard: a plain page that says why, and
 * where to go instead. The page returns to the requested address automatically. Any thread.
 *
 * @param more the detailed reason, if it is known
 * @param others where other managers serve the dashboard, as far as this host knows
 */
public record PlaceholderPage(Reason reason, String more, List<Freshness.Peer> others) implements Handler {
    private static final Assets ASSETS = new Assets();
    private static final String POLICY =
            "default-src 'none'; style-src 'self'; img-src data:; base-uri 'none'; frame-ancestors 'none'";
    private static final int UNAVAILABLE = 503;
    private static final String SECONDS = "5";

    /** Why there is nothing to show. */
    public enum Reason {
        /** After a restart, until the unlock key is entered. */
        LOCKED(
                "This manager is locked.",
                "Run this on it, and enter the unlock key. Its containers keep running.",
                "muster swarm unlock"),
        /** Until the manager has loaded its cluster. */
        STARTING(
                "This manager is starting.",
                "This page opens as soon as it has loaded the cluster's state. Its containers keep running.",
                "muster info"),
        /** The node was a manager when the dashboard was opened, but no longer is. */
        DEMOTED(
                "This node is no longer a manager.",
                "Managers serve the dashboard. Run this on one of them for a link.",
                "muster dashboard");

        private final String sentence;
        private final String advice;
        private final String command;

        Reason(String sentence, String advice, String command) {
            this.sentence = sentence;
            this.advice = advice;
            this.command = command;
        }

        public String sentence() {
            return sentence;
        }

        public String advice() {
            return advice;
        }

        public String command() {
            return command;
        }
    }

    public PlaceholderPage {
        others = List.copyOf(others);
    }

    @Override
    public void handle(Exchange exchange) throws IOException {
        exchange.responseHeader("Content-Security-Policy", POLICY)
                .responseHeader("X-Content-Type-Options", "nosniff")
                .responseHeader("Referrer-Policy", "no-referrer");
        if (exchange.path().startsWith("/assets/")) {
            ASSETS.send(exchange);
            return;
        }
        // An open page asks for its content, not for its address.
        String address = exchange.path().replaceFirst("^" + Pages.PREFIX, "/");
        String page = Pages.write(
                out -> JteplaceholderGenerated.render(out, null, this, ASSETS.address("muster.css"), address, SECONDS));
        exchange.responseHeader("Cache-Control", "no-store")
                .responseHeader("Retry-After", SECONDS)
                .respond(UNAVAILABLE, "text/html; charset=utf-8", page.getBytes(StandardCharsets.UTF_8));
    }
}

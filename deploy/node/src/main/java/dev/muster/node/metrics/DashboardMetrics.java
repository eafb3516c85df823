package dev.muster.node.metrics;

import dev.muster.http.Access;
import dev.muster.http.Exchange;
import dev.muster.http.Handler;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Wraps the dashboard: serves the Prometheus pages to clients with a token, and counts logins. Any thread. */
public final class DashboardMetrics implements Handler {

    private static final Pattern PAGES = Pattern.compile("/sd|/metrics(/.*)?");
    private static final String BEARER = "Bearer ";

    private final Handler dashboard;
    private final Predicate<String> tokens;
    private final Router pages = new Router(Access.ROOT);
    private final Counter succeeded;
    private final Counter failed;
    private final Counter limited;

    public DashboardMetrics(Handler dashboard, MetricsRoutes routes, Predicate<String> tokens, MeterRegistry meters) {
        this.dashboard = dashboard;
        this.tokens = tokens;
        this.succeeded = logins(meters, "ok");
        this.failed = logins(meters, "failed");
        this.limited = logins(meters, "limited");
        routes.addTo(pages);
    }

    private static Counter logins(MeterRegistry meters, String outcome) {
        return Counter.builder("muster.logins")
                .description("Attempts to sign in to the dashboard")
                .tag("outcome", outcome)
                .register(meters);
    }

    @Override
    public void handle(Exchange exchange) throws IOException {
        if (PAGES.matcher(exchange.path()).matches()) {
            requireToken(exchange);
            pages.handle(exchange);
        } else if (exchange.method().equals("POST") && exchange.path().equals("/login")) {
            login(exchange);
        } else {
            dashboard.handle(exchange);
        }
    }

    private void requireToken(Exchange exchange) {
        var header = exchange.header("Authorization").orElse("");
        if (!header.startsWith(BEARER)
                || !tokens.test(header.substring(BEARER.length()).strip())) {
            exchange.responseHeader("WWW-Authenticate", "Bearer");
            throw new HttpFailure(401, "a token from `muster user token` is needed: Authorization: Bearer TOKEN");
        }
    }

    private void login(Exchange exchange) throws IOException {
        try {
            dashboard.handle(exchange);
            succeeded.increment();
        } catch (HttpFailure refusal) {
            (refusal.status() == 429 ? limited : failed).increment();
            throw refusal;
        }
    }
}

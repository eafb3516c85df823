package dev.muster.node.metrics;

import dev.muster.http.Access;
import dev.muster.http.Exchange;
import dev.muster.http.Handler;
import dev.muster.http.HttpFailure;
import dev.muster.http.Route;
import dev.muster.metrics.Histograms;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.io.IOException;

/**
 * Counts the requests that another {@code Access} allows or refuses, by route and status. Streaming requests, such as
 * logs and events, last as long as the caller wants. Any thread.
 */
public record CountedAccess(Access access, MeterRegistry meters) implements Access {
    /** The status that other servers use when the client disconnects before the response. */
    private static final int CLIENT_GONE = 499;

    private static final int BROKEN = 500;

    @Override
    public void let(Route route, Exchange exchange, Handler handler) throws IOException {
        var sample = Timer.start(meters);
        int status = BROKEN;
        try {
            access.let(route, exchange, handler);
            status = exchange.status();
        } catch (HttpFailure e) {
            status = e.status();
            throw e;
        } catch (IOException e) {
            status = exchange.answered() ? exchange.status() : CLIENT_GONE;
            throw e;
        } finally {
            sample.stop(Histograms.COARSE.of(
                    meters,
                    "muster.http.request.duration",
                    "Duration of API requests, from the request headers to the end of the response",
                    "route",
                    route.name(),
                    "code",
                    "" + status));
            Counter.builder("muster.http.requests")
                    .description("Requests to the API")
                    .tags("route", route.name(), "code", "" + status)
                    .register(meters)
                    .increment();
        }
    }
}

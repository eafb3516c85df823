package dev.muster.docker.cluster;

import dev.muster.http.Exchange;
import dev.muster.http.Handler;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpFailure;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Limits the open event streams of each client except root. Any thread. */
final class StreamLimit implements Handler {
    /** A program needs one or two, and each costs work at every change. */
    static final int MAX_STREAMS = 32;

    private final Handler events;
    private final Map<String, Integer> open = new ConcurrentHashMap<>();

    StreamLimit(Handler events) {
        this.events = events;
    }

    @Override
    public void handle(Exchange exchange) throws IOException {
        String name = exchange.caller().name();
        try {
            if (open.merge(name, 1, Integer::sum) > MAX_STREAMS
                    && !exchange.caller().equals(HttpCaller.ROOT)) {
                throw new HttpFailure(429, name + " has " + MAX_STREAMS + " event streams open: close one");
            }
            events.handle(exchange);
        } finally {
            open.computeIfPresent(name, (_, count) -> count > 1 ? count - 1 : null);
        }
    }
}

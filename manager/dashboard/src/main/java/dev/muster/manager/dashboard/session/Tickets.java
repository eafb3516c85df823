package dev.muster.manager.dashboard.session;

import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tickets for WebSockets, whose request cannot have the header with the session's key. A page gets one with a POST to
 * the WebSocket's address, and offers it as the last subprotocol. It stands for the key once, for 30 seconds, and only at
 * that address. Tickets exist only in this manager's memory. Any thread.
 */
public final class Tickets {
    private static final Duration LIFETIME = Duration.ofSeconds(30);
    private static final int MAX = 1000;
    private static final int BYTES = 16;

    /** @param origin of the page that asked. Behind a proxy, the header {@code Host} may not tell it */
    private record Ticket(String key, String path, Optional<String> origin, Instant end) {}

    private final SecureRandom random;
    private final InstantSource clock;
    private final Map<String, Ticket> open = new LinkedHashMap<>();

    public Tickets(SecureRandom random, InstantSource clock) {
        this.random = random;
        this.clock = clock;
    }

    /** Answers a request that has passed the gate. */
    public void issue(Exchange exchange) throws IOException {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        String name = HexFormat.of().formatHex(bytes);
        var ticket = new Ticket(
                exchange.header(Sessions.KEY_HEADER).orElse(""),
                exchange.path(),
                exchange.header("Origin").filter(origin -> !origin.equals("null")),
                clock.instant().plus(LIFETIME));
        synchronized (open) {
            open.values().removeIf(old -> clock.instant().isAfter(old.end()));
            if (open.size() >= MAX) {
                open.remove(open.keySet().iterator().next());
            }
            open.put(name, ticket);
        }
        exchange.respond(200, "text/plain", name.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Consumes the request's ticket. Returns the request with the key, which the gate checks together with the cookie.
     *
     * @throws HttpFailure if it has no valid ticket, or comes from a page of another site
     */
    public Exchange redeem(Exchange exchange) {
        String offered = exchange.header("Sec-WebSocket-Protocol").orElse("");
        Ticket ticket;
        synchronized (open) {
            ticket = open.remove(offered.substring(offered.lastIndexOf(',') + 1).strip());
        }
        if (ticket == null
                || !clock.instant().isBefore(ticket.end())
                || !ticket.path().equals(exchange.path())) {
            throw new HttpFailure(401, "a WebSocket needs a ticket that is unused and at most 30 seconds old");
        }
        String own = ticket.origin().orElse("https://" + exchange.header("Host").orElse(""));
        if (!exchange.header("Origin").equals(Optional.of(own))) {
            throw new HttpFailure(403, "this request comes from another site: nothing was done");
        }
        return exchange.withHeader(Sessions.KEY_HEADER, ticket.key());
    }
}

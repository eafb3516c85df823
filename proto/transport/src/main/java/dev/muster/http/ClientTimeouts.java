package dev.muster.http;

import java.time.Duration;

/**
 * The timeouts for a client on a network.
 *
 * @param head for the head of a request, from its first byte; on a new connection this includes the handshake
 * @param idle between a response and the first byte of the next request; also for the rest of an answered request
 */
public record ClientTimeouts(Duration head, Duration idle) {
    static final ClientTimeouts USUAL = new ClientTimeouts(Duration.ofSeconds(10), Duration.ofSeconds(60));
}

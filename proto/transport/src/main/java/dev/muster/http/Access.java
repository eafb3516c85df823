package dev.muster.http;

import java.io.IOException;

/**
 * Access control between a router and its handlers. It identifies the caller, and lets only permitted callers through.
 * Called on the request's thread.
 */
@FunctionalInterface
public interface Access {
    /** For a listener that only root can reach: each route is open. */
    Access ROOT = (_, exchange, handler) -> handler.handle(exchange.by(HttpCaller.ROOT));

    /**
     * Calls the handler, or refuses the request.
     *
     * @throws HttpFailure if the caller is unknown (401), or may not do this (403)
     */
    void let(Route route, Exchange exchange, Handler handler) throws IOException;
}

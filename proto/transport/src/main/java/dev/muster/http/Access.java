package dev.muster.http;

import java.io.IOException;

/**
 * Access control between a router and its handlers. It identifies the caller, and lets only permitted callers through.
 * Called on the request's thread.
 */
public interface Access {
    /** For a listener that only root can reach: each route is open. */
    Access ROOT = new Access() {
        @Override
        public void expect(String route) {}

        @Override
        public void let(String route, Exchange exchange, Handler handler) throws IOException {
            handler.handle(exchange.by(HttpCaller.ROOT));
        }
    };

    /**
     * Registers a route, before there are requests.
     *
     * @param route method and pattern: {@code POST /services/{id}/update}
     * @throws IllegalArgumentException if the route has no access rule
     */
    void expect(String route);

    /**
     * Calls the handler, or refuses the request.
     *
     * @throws HttpFailure if the caller is unknown (401), or may not do this (403)
     */
    void let(String route, Exchange exchange, Handler handler) throws IOException;
}

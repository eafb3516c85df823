package dev.muster.manager.dashboard.session;

import dev.muster.http.Exchange;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Gate;
import java.util.Optional;

/**
 * Identifies the user of a request: one who has signed in here, or one whom a proxy has authenticated. If there is a
 * proxy, the only other way in is a link from {@code muster dashboard}. Any thread.
 */
public final class Identities implements Gate.Callers {
    private final Sessions sessions;
    private final Optional<TrustedProxy> proxy;

    /** @param proxy the proxy that all users must come through; empty if there is none */
    public Identities(Sessions sessions, Optional<TrustedProxy> proxy) {
        this.sessions = sessions;
        this.proxy = proxy;
    }

    @Override
    public HttpCaller of(Exchange exchange) {
        String address = address(exchange);
        var caller = sessions.callerByLink(exchange, address).or(() -> byProxy(exchange));
        if (caller.isPresent()) {
            return caller.get();
        }
        requireProxyIfAny(exchange);
        return sessions.caller(exchange, address).orElseThrow(() -> new HttpFailure(401, "sign in first"));
    }

    /** The caller of a request that has passed the gate, with their session. */
    public Reader reader(Exchange exchange) {
        return new Reader(
                exchange.caller().name(),
                isKnownByProxy(exchange) ? Optional.empty() : sessions.session(exchange),
                sessions.keyId());
    }

    /**
     * Requires the key header, even without a key, because only this site's own pages send it: a link on another site
     * must not act in a user's name.
     */
    private Optional<HttpCaller> byProxy(Exchange exchange) {
        return proxy.filter(one -> one.sends(exchange)
                        && exchange.header(Sessions.KEY_HEADER).isPresent())
                .flatMap(one -> one.person(exchange));
    }

    /** The user's address, with or without a proxy. */
    public String address(Exchange exchange) {
        return proxy.filter(one -> one.sends(exchange))
                .map(one -> one.client(exchange))
                .orElseGet(exchange::address);
    }

    /** Refuses requests that must come through the proxy but do not. */
    public void requireProxyIfAny(Exchange exchange) {
        if (proxy.isPresent() && !isByProxy(exchange)) {
            throw new HttpFailure(
                    403,
                    "Sign in through the proxy in front of this dashboard. A link from `muster dashboard`, run on a"
                            + " manager, works here too.");
        }
    }

    /** Whether the request comes from the proxy, which may serve many users. */
    public boolean isByProxy(Exchange exchange) {
        return proxy.filter(one -> one.sends(exchange)).isPresent();
    }

    /** Whether the proxy has signed the user in. Such a user can sign out only at the proxy. */
    public boolean isKnownByProxy(Exchange exchange) {
        return sessions.callerByLink(exchange, "").isEmpty()
                && byProxy(exchange).isPresent();
    }
}

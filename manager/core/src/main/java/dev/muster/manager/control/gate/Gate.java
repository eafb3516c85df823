package dev.muster.manager.control.gate;

import dev.muster.http.Access;
import dev.muster.http.Exchange;
import dev.muster.http.Handler;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpFailure;
import dev.muster.http.Route;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets a request through to its route if the route's {@link Rule} allows the caller's role, records it, and hides in its
 * JSON answer what the caller may not see. A route reaches the cluster through {@link Calls}. Each listener has its own
 * gate, because listeners identify callers differently. Any thread.
 */
public final class Gate implements Access {
    /** Identifies callers. */
    @FunctionalInterface
    public interface Callers {
        /**
         * Returns the caller of a request, with their current role.
         *
         * @throws HttpFailure 401 if the caller is not known
         */
        HttpCaller of(Exchange exchange);
    }

    private record OpenRequest(Route route, Exchange exchange) {}

    private final Callers callers;
    private final Optional<CallAudit> audit;
    private final Set<OpenRequest> open = ConcurrentHashMap.newKeySet();

    /** Records only the changes of the cluster's state. */
    public Gate(Callers callers) {
        this.callers = callers;
        this.audit = Optional.empty();
    }

    public Gate(Callers callers, CallAudit audit) {
        this.callers = callers;
        this.audit = Optional.of(audit);
    }

    @Override
    public void let(Route route, Exchange exchange, Handler handler) throws IOException {
        // Before the caller is looked up: if the caller loses the role meanwhile, either this check or the watch thread
        // notices it.
        var request = new OpenRequest(route, exchange);
        open.add(request);
        try {
            var caller = callers.of(exchange);
            var refusal = refusal(route, caller);
            if (refusal.isPresent()) {
                if (audit.isPresent()) {
                    audit.get().refused(route, exchange.by(caller));
                }
                throw new HttpFailure(403, refusal.get());
            }
            run(route, Visible.to(caller, exchange.by(caller)), handler);
        } finally {
            open.remove(request);
        }
    }

    private void run(Route route, Exchange exchange, Handler handler) throws IOException {
        CurrentActor.as(CallAudit.actor(exchange.caller()), () -> {
            if (audit.isPresent()) {
                audit.get().run(route, exchange, handler);
            } else {
                handler.handle(exchange);
            }
            return route;
        });
    }

    /** The reason to refuse a request or a call; empty if it is allowed. */
    static Optional<String> refusal(Route route, HttpCaller caller) {
        UserRole least = route.rule().role();
        return caller.role().includes(least) ? Optional.empty() : Optional.of(needs("this", least, caller));
    }

    /** The sentence that refuses something to a caller whose role is too low. */
    static String needs(String what, UserRole least, HttpCaller caller) {
        return what + " needs the role " + least.word() + ": " + caller.name() + " is "
                + caller.role().word() + ", and may " + caller.role().abilities();
    }

    /** Ends the running requests of callers who would now be refused. */
    public void closeUnauthorized() {
        for (var request : open) {
            try {
                refusal(request.route(), callers.of(request.exchange()))
                        .ifPresent(_ -> request.exchange().abort());
            } catch (HttpFailure _) {
                request.exchange().abort();
            }
        }
    }
}

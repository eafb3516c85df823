package dev.muster.manager.gate;

import dev.muster.http.Access;
import dev.muster.http.Exchange;
import dev.muster.http.Handler;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpFailure;
import dev.muster.manager.access.AccessRules;
import dev.muster.manager.access.AccessRules.Rule;
import dev.muster.manager.write.CurrentActor;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets a request through to its route if the caller's role may use it ({@link AccessRules}). Each listener has its own
 * instance, because listeners identify callers differently. Any thread.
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

    private record Standing(String route, Exchange exchange) {}

    /** For each client of the TCP port. A program needs one or two, and each costs work at every change. */
    static final int MAX_EVENT_STREAMS = 32;

    private static final String EVENTS = "GET /events";

    private final Callers callers;
    private final Optional<CallAudit> audit;
    private final Map<String, Integer> eventStreams = new ConcurrentHashMap<>();
    private final Set<Standing> underWay = ConcurrentHashMap.newKeySet();

    /** Records only the changes of the cluster's state. */
    public Gate(Callers callers) {
        this.callers = callers;
        this.audit = Optional.empty();
    }

    public Gate(Callers callers, CallAudit audit) {
        this.callers = callers;
        this.audit = Optional.of(audit);
    }

    /** For a socket that only root can open. */
    public static Gate ofRoot() {
        return new Gate(_ -> HttpCaller.ROOT);
    }

    @Override
    public void expect(String route) {
        if (least(route).isEmpty()) {
            throw new IllegalArgumentException("AccessRules does not say which users may ask for " + route);
        }
    }

    private static Optional<UserRole> least(String route) {
        return AccessRules.of(route).flatMap(Rule::user);
    }

    @Override
    public void let(String route, Exchange exchange, Handler handler) throws IOException {
        // Before the caller is looked up: if the caller loses the role meanwhile, either this check or the watch thread
        // notices it.
        var standing = new Standing(route, exchange);
        underWay.add(standing);
        try {
            var caller = callers.of(exchange);
            var refusal = refusal(route, caller);
            if (refusal.isPresent()) {
                if (audit.isPresent()) {
                    audit.get().refused(route, exchange.by(caller));
                }
                throw new HttpFailure(403, refusal.get());
            }
            if (route.equals(EVENTS) && !caller.equals(HttpCaller.ROOT)) {
                runEvents(exchange.by(caller), handler);
            } else {
                run(route, exchange.by(caller), handler);
            }
        } finally {
            underWay.remove(standing);
        }
    }

    private void run(String route, Exchange exchange, Handler handler) throws IOException {
        CurrentActor.as(CallAudit.actor(exchange.caller()), () -> {
            if (audit.isPresent()) {
                audit.get().run(route, exchange, handler);
            } else {
                handler.handle(exchange);
            }
            return route;
        });
    }

    private void runEvents(Exchange exchange, Handler handler) throws IOException {
        String name = exchange.caller().name();
        try {
            if (eventStreams.merge(name, 1, Integer::sum) > MAX_EVENT_STREAMS) {
                throw new HttpFailure(429, name + " has " + MAX_EVENT_STREAMS + " event streams open: close one");
            }
            run(EVENTS, exchange, handler);
        } finally {
            eventStreams.computeIfPresent(name, (_, open) -> open > 1 ? open - 1 : null);
        }
    }

    private static Optional<String> refusal(String route, HttpCaller caller) {
        var least = least(route);
        if (least.isEmpty()) {
            return Optional.of(route + " is not for users");
        }
        return least.filter(role -> !caller.role().includes(role))
                .map(role -> route + " needs the role " + role.word() + ": " + caller.name() + " is "
                        + caller.role().word());
    }

    /** Ends the running requests of callers who would now be refused. */
    public void cutWhatIsRefused() {
        for (var standing : underWay) {
            try {
                refusal(standing.route(), callers.of(standing.exchange()))
                        .ifPresent(_ -> standing.exchange().abort());
            } catch (HttpFailure _) {
                standing.exchange().abort();
            }
        }
    }
}

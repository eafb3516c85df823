package dev.muster.manager.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.http.HttpCaller;
import dev.muster.http.HttpFailure;
import dev.muster.manager.access.AccessRules;
import dev.muster.manager.access.AccessRules.Rule;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tries every route with every role. */
class GateTest {
    private static final Set<String> READING = Set.of("ServiceHistory", "ServiceLogs", "NodeInfo", "Version");

    /** Users, and those who show a certificate that is no user's. */
    enum User {
        NOBODY,
        VIEWER,
        RESPONDER,
        OPERATOR,
        ADMIN
    }

    static Stream<Arguments> requests() {
        return AccessRules.all().keySet().stream()
                .sorted()
                .flatMap(route -> Stream.of(User.values()).map(user -> Arguments.of(route, user)));
    }

    @ParameterizedTest
    @MethodSource("requests")
    void overHttpOnlyTheRoleCounts(String route, User user) {
        var answered = new Gate(_ -> {
            if (user == User.NOBODY) {
                throw new HttpFailure(401, "who is that?");
            }
            return new HttpCaller("ann", UserRole.valueOf(user.name()), "192.0.2.1");
        });

        assertThat(status(answered, route))
                .isEqualTo(expected(AccessRules.of(route).orElseThrow(), user));
    }

    private static int status(Gate access, String route) {
        var exchange = new AskedExchange();
        try {
            access.let(route, exchange, one -> one.respond(200));
            return exchange.status();
        } catch (HttpFailure refusal) {
            return refusal.status();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int expected(Rule rule, User user) {
        if (user == User.NOBODY) {
            return 401;
        }
        return switch (rule) {
            case ANYONE, ANY_NODE, MANAGERS, MANAGERS_EARLY -> 403;
            case VIEWERS -> 200;
            case RESPONDERS -> user == User.VIEWER ? 403 : 200;
            case OPERATORS -> user == User.VIEWER || user == User.RESPONDER ? 403 : 200;
            case ADMINS -> user == User.ADMIN ? 200 : 403;
        };
    }

    @Test
    void whatIsInNoTableIsRefusedToRootToo() {
        assertThat(status(Gate.ofRoot(), "GET /unheard")).isEqualTo(403);
    }

    @Test
    void whatIsUnderWayEndsWithTheRole() throws IOException {
        var role = new AtomicReference<>(UserRole.OPERATOR);
        var access = new Gate(_ -> new HttpCaller("ann", role.get(), "192.0.2.1"));
        var exchange = new AskedExchange();

        access.let("GET /services", exchange, _ -> {
            access.cutWhatIsRefused();
            assertThat(exchange.aborted()).isFalse();
        });
        access.let("POST /services/create", exchange, _ -> {
            role.set(UserRole.VIEWER);
            access.cutWhatIsRefused();
            assertThat(exchange.aborted()).isTrue();
        });
    }

    @Test
    void aClientCanHoldOnlySoManyEventStreams() throws IOException {
        var access = new Gate(_ -> new HttpCaller("ann", UserRole.VIEWER, "192.0.2.1"));

        withEventStreams(access, Gate.MAX_EVENT_STREAMS, () -> {
            assertThat(status(access, "GET /events")).isEqualTo(429);
            assertThat(status(access, "GET /services")).isEqualTo(200);
        });
        withEventStreams(
                access,
                Gate.MAX_EVENT_STREAMS - 1,
                () -> assertThat(status(access, "GET /events")).isEqualTo(200));
    }

    private static void withEventStreams(Gate access, int open, Runnable check) throws IOException {
        if (open == 0) {
            check.run();
        } else {
            access.let("GET /events", new AskedExchange(), _ -> withEventStreams(access, open - 1, check));
        }
    }

    @Test
    void viewersChangeNothingAndSeeNoTokens() {
        assertThat(AccessRules.all().entrySet().stream()
                        .filter(rule -> rule.getValue() == Rule.VIEWERS)
                        .map(rule -> rule.getKey())
                        .filter(route -> !route.startsWith("GET ") && !route.startsWith("HEAD "))
                        .filter(route -> !route.equals("POST /logout"))
                        .map(route -> route.substring(route.indexOf('/', 6) + 1)))
                .allMatch(call -> call.startsWith("Get") || call.startsWith("List") || READING.contains(call));
        assertThat(AccessRules.of("GET /swarm")).contains(Rule.ADMINS);
        assertThat(AccessRules.of("GET /swarm/unlockkey")).contains(Rule.ADMINS);
    }
}

package dev.muster.manager.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.NodeRole;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpFailure;
import dev.muster.http.UserRole;
import dev.muster.manager.access.AccessRules.Rule;
import dev.muster.pki.PeerIdentity;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tries every call and every route that has a rule, with every kind of caller. A router accepts no route without a
 * rule.
 */
class EveryCallTest {
    /** Who calls, and with which role in which cluster's certificate. */
    enum Who {
        NOBODY,
        WORKER,
        MANAGER,
        DEMOTED,
        REMOVED_WORKER,
        REMOVED_MANAGER,
        STRANGER;

        private Optional<PeerIdentity> identity() {
            return switch (this) {
                case NOBODY -> Optional.empty();
                case WORKER -> Optional.of(new PeerIdentity("w1", NodeRole.ROLE_WORKER, "c1"));
                case MANAGER -> Optional.of(new PeerIdentity("m1", NodeRole.ROLE_MANAGER, "c1"));
                case DEMOTED -> Optional.of(new PeerIdentity("w1", NodeRole.ROLE_MANAGER, "c1"));
                case REMOVED_WORKER -> Optional.of(new PeerIdentity("gone", NodeRole.ROLE_WORKER, "c1"));
                case REMOVED_MANAGER -> Optional.of(new PeerIdentity("gone", NodeRole.ROLE_MANAGER, "c1"));
                case STRANGER -> Optional.of(new PeerIdentity("m1", NodeRole.ROLE_MANAGER, "c2"));
            };
        }
    }

    private static final Set<String> READING = Set.of("ServiceHistory", "ServiceLogs", "NodeInfo", "Version");

    private final AccessInterceptor interceptor = SmallCluster.interceptor();

    static Stream<Arguments> calls() {
        return AccessRules.all().keySet().stream()
                .sorted()
                .flatMap(call -> Stream.of(Who.values()).map(who -> Arguments.of(call, who)));
    }

    @ParameterizedTest
    @MethodSource("calls")
    void isAnsweredOnlyToWhoMayMakeIt(String call, Who who) {
        var expected = expected(AccessRules.of(call).orElseThrow(), who);

        // As in the interceptor, another cluster's certificate counts as no certificate.
        var identity = who.identity().filter(given -> given.clusterId().equals("c1"));
        assertThat(interceptor.refusal(call, identity).map(Status::getCode).orElse(Code.OK))
                .isEqualTo(expected);
    }

    private static Code expected(Rule rule, Who who) {
        return switch (rule) {
            // Renewal looks at the certificate itself, and a removed node's is refused there.
            case ANYONE -> Code.OK;
            case ANY_NODE ->
                switch (who) {
                    case WORKER, MANAGER, DEMOTED -> Code.OK;
                    case NOBODY, STRANGER -> Code.UNAUTHENTICATED;
                    case REMOVED_WORKER, REMOVED_MANAGER -> Code.NOT_FOUND;
                };
            case MANAGERS, MANAGERS_EARLY ->
                switch (who) {
                    case MANAGER -> Code.OK;
                    case NOBODY, STRANGER -> Code.UNAUTHENTICATED;
                    case WORKER, DEMOTED, REMOVED_WORKER -> Code.PERMISSION_DENIED;
                    case REMOVED_MANAGER -> Code.NOT_FOUND;
                };
            case VIEWERS, RESPONDERS, OPERATORS, ADMINS -> Code.PERMISSION_DENIED;
        };
    }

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
        var answered = new HttpAccess(_ -> {
            if (user == User.NOBODY) {
                throw new HttpFailure(401, "who is that?");
            }
            return new HttpCaller("ann", UserRole.valueOf(user.name()), "192.0.2.1");
        });

        assertThat(status(answered, route))
                .isEqualTo(expected(AccessRules.of(route).orElseThrow(), user));
    }

    private static int status(HttpAccess access, String route) {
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
        assertThat(status(HttpAccess.ofRoot(), "GET /unheard")).isEqualTo(403);
    }

    @Test
    void whatIsUnderWayEndsWithTheRole() throws IOException {
        var role = new AtomicReference<>(UserRole.OPERATOR);
        var access = new HttpAccess(_ -> new HttpCaller("ann", role.get(), "192.0.2.1"));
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
        var access = new HttpAccess(_ -> new HttpCaller("ann", UserRole.VIEWER, "192.0.2.1"));

        withEventStreams(access, HttpAccess.MAX_EVENT_STREAMS, () -> {
            assertThat(status(access, "GET /events")).isEqualTo(429);
            assertThat(status(access, "GET /services")).isEqualTo(200);
        });
        withEventStreams(
                access,
                HttpAccess.MAX_EVENT_STREAMS - 1,
                () -> assertThat(status(access, "GET /events")).isEqualTo(200));
    }

    private static void withEventStreams(HttpAccess access, int open, Runnable check) throws IOException {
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

    @Test
    void onlyJoiningIsOpenAndOnlyAgentsCallsAreOpenToWorkers() {
        assertThat(AccessRules.all().entrySet().stream()
                        .filter(rule -> rule.getValue() == Rule.ANYONE)
                        .map(rule -> rule.getKey()))
                .containsExactlyInAnyOrder("muster.v1.NodeCa/RootCertificate", "muster.v1.NodeCa/IssueCertificate");
        assertThat(AccessRules.all().entrySet().stream()
                        .filter(rule -> rule.getValue() == Rule.ANY_NODE)
                        .map(rule -> rule.getKey())
                        .filter(call ->
                                !call.startsWith("muster.v1.Dispatcher/") && !call.startsWith("muster.v1.LogBroker/")))
                .as("a manager that was let go asks for the epoch too, which is no secret")
                .containsExactlyInAnyOrder("muster.v1.Exec/Serve", "muster.v1.Membership/Epoch");
    }
}

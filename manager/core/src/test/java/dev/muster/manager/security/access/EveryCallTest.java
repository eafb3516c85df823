package dev.muster.manager.security.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.NodeRole;
import dev.muster.manager.security.access.AccessRules.Rule;
import dev.muster.pki.PeerIdentity;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tries every call that has a rule, with every kind of caller. */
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

    @ParameterizedTest
    @MethodSource("calls")
    void isRelayedOnlyByAManagerAndOnlyIfAWorkerMayMakeIt(String call, Who follower) {
        var identity = follower.identity().filter(given -> given.clusterId().equals("c1"));
        boolean ofSession = call.matches("muster.v1.(Dispatcher/.*|LogBroker/.*|NodeChannel/(Listen|Accept))");

        for (var agent : List.of(Who.WORKER, Who.MANAGER, Who.NOBODY, Who.REMOVED_WORKER)) {
            var expected = follower == Who.MANAGER ? expected(Rule.ANY_NODE, agent) : Code.UNAVAILABLE;
            assertThat(interceptor
                            .relayRefusal(call, identity, agent.identity())
                            .map(Status::getCode)
                            .orElse(Code.OK))
                    .isEqualTo(ofSession ? expected : Code.UNIMPLEMENTED);
        }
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
        };
    }

    @Test
    void onlyTheCaIsOpenAndOnlyAgentsCallsAreOpenToWorkers() {
        assertThat(AccessRules.all().entrySet().stream()
                        .filter(rule -> rule.getValue() == Rule.ANYONE)
                        .map(rule -> rule.getKey()))
                .containsExactlyInAnyOrder(
                        "muster.v1.NodeCa/RootCertificate",
                        "muster.v1.NodeCa/IssueCertificate",
                        "muster.v1.NodeCa/ReadClock",
                        "muster.v1.NodeCa/RecoverCertificate",
                        "muster.v1.NodeCa/ReportClock");
        assertThat(AccessRules.all().entrySet().stream()
                        .filter(rule -> rule.getValue() == Rule.ANY_NODE)
                        .map(rule -> rule.getKey())
                        .filter(call ->
                                !call.startsWith("muster.v1.Dispatcher/") && !call.startsWith("muster.v1.LogBroker/")))
                .as("a manager that was let go asks for the epoch too, which is no secret")
                .containsExactlyInAnyOrder(
                        "muster.v1.NodeChannel/Listen",
                        "muster.v1.NodeChannel/Accept",
                        "muster.v1.Transfer/Read",
                        "muster.v1.Blobs/Read",
                        "muster.v1.Leaders/Watch",
                        "muster.v1.Membership/Epoch");
    }
}

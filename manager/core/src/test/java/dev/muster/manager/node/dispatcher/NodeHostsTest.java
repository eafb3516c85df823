package dev.muster.manager.node.dispatcher;

import static io.grpc.Status.Code.ALREADY_EXISTS;
import static io.grpc.Status.Code.FAILED_PRECONDITION;
import static io.grpc.Status.Code.OK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.AnnounceRestartRequest;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Node;
import dev.muster.api.NodeDescription;
import dev.muster.api.NodeHost;
import dev.muster.api.NodeState;
import dev.muster.api.SessionMessage;
import dev.muster.api.SessionRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeHostsTest {
    private static final String HOME = "192.168.0.1";
    private static final String ELSEWHERE = "192.168.0.99";

    private final DispatcherFixture fixture = new DispatcherFixture();
    private final Machine original = new Machine("first", HOME, HOME);
    private final Machine clone = new Machine("second", ELSEWHERE, HOME);
    private Dispatcher leader = fixture.dispatcher;

    private final class Machine {
        private final String address;
        private final SessionRequest request;
        private FakeStream<SessionMessage> stream = new FakeStream<>();
        private String sessionId = "";

        Machine(String boot, String address, String advertised) {
            this.address = address;
            this.request = SessionRequest.newBuilder()
                    .setDescription(NodeDescription.newBuilder()
                            .setFeatureLevel(FeatureLevel.CURRENT)
                            .setBoot(boot))
                    .setDataPathAddress(advertised)
                    .setAddressMissing(!address.equals(advertised))
                    .build();
        }

        Status.Code register() {
            stream = new FakeStream<>();
            return code(() -> sessionId = leader.register("node1", address, request, LatestOnlyStream.to(stream))
                    .id());
        }

        Status.Code stop() {
            stream.onCancel.run();
            return code(() -> leader.announceRestart(
                    "node1",
                    address,
                    AnnounceRestartRequest.newBuilder().setRegistration(request).build()));
        }

        /** Throws if it has lost its session. */
        void live(long seconds) {
            for (long second = 0; second < seconds; second++) {
                pass(1);
                leader.heartbeat("node1", sessionId);
            }
        }
    }

    private static Status.Code code(Runnable call) {
        try {
            call.run();
            return OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        }
    }

    private void pass(long seconds) {
        fixture.pass(leader, Duration.ofSeconds(seconds));
    }

    private Node node() {
        return fixture.cluster.state().node("node1").orElseThrow();
    }

    private void changeLeader() {
        leader.close();
        leader = fixture.dispatcher(fixture.cluster.log);
        leader.markUnknown();
    }

    private void expose(Machine other) {
        assertThat(other.register()).isEqualTo(FAILED_PRECONDITION);
        original.live(5);
        assertThat(other.register()).isEqualTo(ALREADY_EXISTS);
        original.live(1);
    }

    @BeforeEach
    void registerTheOriginal() {
        assertThat(original.register()).isEqualTo(OK);
    }

    @ParameterizedTest
    @CsvSource({"second," + ELSEWHERE, "second," + HOME, "first," + ELSEWHERE})
    void aCloneIsRefusedAndListedUntilItIsGone(String boot, String address) {
        var other = new Machine(boot, address, HOME);
        expose(other);
        assertThat(other.stop()).isEqualTo(ALREADY_EXISTS);
        assertThat(node().getStatus().getState()).isEqualTo(NodeState.NODE_READY);
        assertThat(node().getClonesList()).extracting(NodeHost::getAddress).containsExactly(address);

        changeLeader();
        assertThat(other.register()).isEqualTo(ALREADY_EXISTS);
        assertThat(original.register()).isEqualTo(OK);
        original.live(NodeHosts.GONE_AFTER.toSeconds());
        assertThat(node().getClonesList()).isEmpty();
    }

    @Test
    void aNewCloneWinsNeitherAtANewLeaderNorDuringARestart() {
        changeLeader();
        for (int i = 0; i < RegistrationLimit.MAX; i++) {
            assertThat(clone.register()).isEqualTo(FAILED_PRECONDITION);
        }
        assertThat(original.register()).isEqualTo(OK);
        assertThat(original.stop()).isEqualTo(OK);
        pass(60);
        assertThat(clone.register()).isEqualTo(FAILED_PRECONDITION);
        assertThat(original.register()).isEqualTo(OK);
    }

    @Test
    void aKnownCloneStaysOutWhileBothReboot() {
        expose(clone);
        pass(30);
        assertThat(node().getStatus().getState()).isEqualTo(NodeState.NODE_DOWN);
        assertThat(clone.register()).isEqualTo(ALREADY_EXISTS);
        assertThat(new Machine("third", ELSEWHERE, HOME).register()).isEqualTo(ALREADY_EXISTS);
        assertThat(new Machine("fourth", HOME, HOME).register()).isEqualTo(OK);
    }

    @Test
    void theOriginalTakesItsNodeBackFromACloneThatStartedFirst() {
        pass(30);
        assertThat(clone.register()).isEqualTo(OK);
        assertThat(original.register()).isEqualTo(OK);
        expose(clone);
    }

    @ParameterizedTest
    @CsvSource({"second," + HOME, "first," + ELSEWHERE})
    void aRebootedOrRenumberedHostWaitsOnlyUntilItsSessionIsSilent(String boot, String address) {
        var same = new Machine(boot, address, HOME);
        for (int second = 0; second < 10; second++) {
            assertThat(same.register()).isEqualTo(FAILED_PRECONDITION);
            pass(1);
        }
        assertThat(node().getStatus().getState()).isEqualTo(NodeState.NODE_READY);
        assertThat(same.register()).isEqualTo(OK);
    }

    @Test
    void aRestartANewAddressAndAnOrderlyRebootDoNotWait() {
        var moved = new Machine("first", ELSEWHERE, ELSEWHERE);
        for (var next : List.of(original, moved)) {
            assertThat(next.register()).isEqualTo(OK);
            next.live(8);
        }
        moved.stream.onCancel.run();
        assertThat(new Machine("second", ELSEWHERE, ELSEWHERE).register()).isEqualTo(OK);
    }
}

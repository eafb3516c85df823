package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SessionQueueTest {
    private final DispatcherFixture fixture = new DispatcherFixture();
    private final List<String> events = new ArrayList<>();

    private AgentSession register(String nodeId) {
        events.add(nodeId);
        return fixture.agent(nodeId).session;
    }

    @Test
    void theNextSessionWaitsUntilOneHasItsAssignments() throws InterruptedException {
        var queue = new SessionQueue(1, Duration.ofMinutes(1));
        var first = register("node1");
        queue.start(() -> first, () -> events.add("the first waits"));

        queue.start(() -> register("node2"), () -> {
            events.add("waits");
            first.started();
        });

        assertThat(events).containsExactly("node1", "waits", "node2");
    }

    @Test
    void aNodeThatGetsNoPlaceIsNotRegistered() throws InterruptedException {
        var queue = new SessionQueue(1, Duration.ZERO);
        queue.start(() -> register("node1"), () -> {});

        assertThatThrownBy(() -> queue.start(() -> register("node2"), () -> {}))
                .hasMessageStartingWith("UNAVAILABLE: the leader is busy");
        assertThat(events).containsExactly("node1");
    }

    @Test
    void anAgentThatGivesUpEndsItsStart() throws InterruptedException {
        var agent = fixture.agent("node1");
        var waiting = Thread.startVirtualThread(
                () -> assertThatNoException().isThrownBy(() -> agent.session.awaitStart(Duration.ofDays(1))));

        agent.stream.onCancel.run();

        assertThat(waiting.join(Duration.ofSeconds(50))).isTrue();
    }

    @Test
    void aRefusedNodeFreesItsPlace() throws InterruptedException {
        var queue = new SessionQueue(1, Duration.ZERO);
        assertThatThrownBy(() -> queue.start(() -> register("node9"), () -> {})).hasMessageContaining("was removed");

        queue.start(() -> register("node1"), () -> events.add("waits"));

        assertThat(events).containsExactly("node9", "node1");
    }
}

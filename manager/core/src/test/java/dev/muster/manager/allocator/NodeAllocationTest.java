package dev.muster.manager.allocator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.RestartPolicy;
import dev.muster.api.TaskState;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node's own address in a network, while its only task there ends after ten seconds. */
class NodeAllocationTest {
    private final Simulation cluster = new Simulation(4);

    @BeforeEach
    void oneNodeAndANetwork() {
        cluster.nodes(1);
        cluster.network("front");
        cluster.settle();
    }

    private void start(TaskState end, RestartPolicy.Condition restart) {
        cluster.agents().image("short", new Behaviour.Ends(Duration.ofSeconds(10), end));
        var spec = Specs.image(Specs.on(Specs.replicated("app", 1), "front"), "short");
        spec.getTaskBuilder().getRestartBuilder().setCondition(restart);
        cluster.create(spec);
        cluster.run(Duration.ofSeconds(5));
    }

    private List<String> addresses() {
        return cluster.state().nodesIn("front").values().stream()
                .flatMap(node -> node.getAttachmentsList().stream()
                        .filter(place -> place.getNetworkId().equals("front"))
                        .map(place -> node.getId() + " " + place.getAddress()))
                .toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"TASK_FAILED", "TASK_COMPLETE"})
    void staysWhileTheTaskIsRestarted(TaskState end) {
        start(end, RestartPolicy.Condition.ANY);
        var first = addresses();
        var seen = new HashSet<List<String>>();
        cluster.always(() -> seen.add(addresses()));

        cluster.run(Duration.ofSeconds(40));

        assertThat(cluster.tasks("app")).hasSizeGreaterThan(2);
        assertThat(seen).containsExactly(first);
    }

    @Test
    void isReleasedIfTheTaskIsNotRestarted() {
        start(TaskState.TASK_FAILED, RestartPolicy.Condition.NONE);
        cluster.run(Duration.ofSeconds(10));
        assertThat(addresses()).isEmpty();
    }

    @Test
    void isReleasedIfTheNextTaskFindsNoNode() {
        start(TaskState.TASK_FAILED, RestartPolicy.Condition.ANY);
        cluster.availability(cluster.state().nodes().firstKey(), Availability.AVAILABILITY_PAUSE);
        cluster.run(Duration.ofSeconds(10));
        assertThat(addresses()).isEmpty();
    }

    @Test
    void isReleasedIfTheNextTaskGoesElsewhere() {
        start(TaskState.TASK_FAILED, RestartPolicy.Condition.ANY);
        cluster.availability(cluster.state().nodes().firstKey(), Availability.AVAILABILITY_PAUSE);
        cluster.put(Specs.node("other").build());
        cluster.run(Duration.ofSeconds(10));
        assertThat(cluster.state().nodesIn("front")).containsOnlyKeys("other");
    }
}

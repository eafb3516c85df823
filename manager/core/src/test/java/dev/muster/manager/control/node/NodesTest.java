package dev.muster.manager.control.node;

import static dev.muster.manager.control.ControlFixture.MANAGER;
import static dev.muster.manager.control.ControlFixture.WORKER;
import static dev.muster.manager.control.ControlFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Availability;
import dev.muster.api.Filter;
import dev.muster.api.GetNodeRequest;
import dev.muster.api.ListNodesRequest;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeState;
import dev.muster.api.RemoveNodeRequest;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.UpdateNodeRequest;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.ControlFixture;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodesTest {
    private final ControlFixture fixture = new ControlFixture();
    private final Control control = fixture.control;

    private Node node(String reference) {
        return control.nodes()
                .get(GetNodeRequest.newBuilder().setId(reference).build())
                .getNode();
    }

    @Test
    void theIngressLabelIsTrueOrFalse() {
        var request = UpdateNodeRequest.newBuilder()
                .setId("w1")
                .setVersion(node("w1").getMeta().getVersion())
                .setSpec(node("w1").getSpec());
        request.getSpecBuilder().getAnnotationsBuilder().putLabels("muster.ingress", "no");

        assertThatThrownBy(() -> control.nodes().update(request.build()))
                .hasMessage("label muster.ingress: invalid value \"no\": use true or false");
    }

    @Test
    void labelsAvailabilityAndRoleOfNodesChange() {
        var spec = node("w1").getSpec().toBuilder().setAvailability(Availability.AVAILABILITY_DRAIN);
        spec.getAnnotationsBuilder().putLabels("type", "database");
        var request = UpdateNodeRequest.newBuilder()
                .setId("W1")
                .setVersion(node("w1").getMeta().getVersion())
                .setSpec(spec);

        assertThat(control.nodes().update(request.build()).getNode().getSpec()).isEqualTo(spec.build());
        assertThatThrownBy(() -> control.nodes().update(request.build())).hasMessage("update out of sequence");
        var promote = request.clone().setVersion(node("w1").getMeta().getVersion());
        promote.getSpecBuilder().setRole(NodeRole.ROLE_MANAGER);
        assertThat(control.nodes().update(promote.build()).getNode().getRole())
                .as("the role of its certificate")
                .isEqualTo(NodeRole.ROLE_WORKER);
        var back = request.clone().setVersion(node("w1").getMeta().getVersion());
        assertThat(control.nodes().update(back.build()).getNode().getSpec().getRole())
                .isEqualTo(NodeRole.ROLE_WORKER);
        var demote = UpdateNodeRequest.newBuilder()
                .setId("m1")
                .setVersion(node("m1").getMeta().getVersion())
                .setSpec(node("m1").getSpec().toBuilder().setRole(NodeRole.ROLE_WORKER));
        assertThatThrownBy(() -> control.nodes().update(demote.build()))
                .hasMessage("attempting to demote the last manager of the swarm");
    }

    @Test
    void aNodeIsRemovedWhenItIsDownAndItsTasksAreOrphans() {
        var service = fixture.service(spec("web", "nginx"));
        fixture.change(changes -> changes.create(Task.newBuilder()
                .setId("t1")
                .setServiceId(service.getId())
                .setRevision(1)
                .setSlot(1)
                .setNodeId(WORKER)
                .setDesiredState(TaskState.TASK_RUNNING)
                .setStatus(TaskStatus.newBuilder().setState(TaskState.TASK_RUNNING))
                .build()));
        var request = RemoveNodeRequest.newBuilder().setId("w1").build();

        assertThatThrownBy(() -> control.nodes().remove(request))
                .hasMessage("node " + WORKER + " is not down and can't be removed");
        assertThatThrownBy(() -> control.nodes()
                        .remove(RemoveNodeRequest.newBuilder()
                                .setId("m1")
                                .setForce(true)
                                .build()))
                .hasMessageStartingWith("node " + MANAGER + " is a cluster manager");

        var down = node("w1").toBuilder();
        down.getStatusBuilder().setState(NodeState.NODE_DOWN);
        fixture.change(changes -> changes.update(down.build()));
        control.nodes().remove(request);

        assertThat(fixture.state().node(WORKER)).isEmpty();
        assertThat(fixture.state().task("t1").orElseThrow().getStatus().getState())
                .isEqualTo(TaskState.TASK_ORPHANED);
        var removed = fixture.state().cluster().orElseThrow().getRemovedNodesList();
        assertThat(removed).singleElement().satisfies(found -> {
            assertThat(found.getNodeId()).isEqualTo(WORKER);
            assertThat(found.getExpiresAt().getSeconds())
                    .isEqualTo(ControlFixture.NOW.plus(Duration.ofDays(97)).getEpochSecond());
        });
    }

    @Test
    void aManagerThatLeavesTheManagersIsRemovedOnceItHasLeft() throws InterruptedException {
        var demoted = ControlFixture.node("0demoted", "m2", NodeRole.ROLE_WORKER).toBuilder();
        demoted.getStatusBuilder().setState(NodeState.NODE_DOWN);
        demoted.getManagerStatusBuilder().setRaftMemberId("m2.log");
        fixture.change(changes -> changes.create(demoted.build()));
        var removal = Thread.ofVirtual()
                .start(() -> control.nodes()
                        .remove(RemoveNodeRequest.newBuilder().setId("0demoted").build()));

        assertThat(removal.join(Duration.ofMillis(50))).isFalse();
        var left = node("0demoted").toBuilder().clearManagerStatus();
        fixture.change(changes -> changes.update(left.build()));
        removal.join();

        assertThat(fixture.state().node("0demoted")).isEmpty();
    }

    @Test
    void nodesAreFoundByHostNameUnlessSeveralHaveIt() {
        fixture.change(changes -> changes.create(ControlFixture.node("0other", "w1", NodeRole.ROLE_WORKER)));

        assertThatThrownBy(() -> node("w1"))
                .hasMessage("node w1 is ambiguous (2 matches found): 0other (ready), 0worker (ready). Use an id");
        assertThat(node("0ma").getId()).isEqualTo(MANAGER);
        var list = control.nodes()
                .list(ListNodesRequest.newBuilder()
                        .addFilters(Filter.newBuilder().setKey("role").addValues("worker"))
                        .build());
        assertThat(list.getNodesList()).extracting(Node::getId).containsExactly("0other", WORKER);
        assertThatThrownBy(() -> control.nodes()
                        .list(ListNodesRequest.newBuilder()
                                .addFilters(Filter.newBuilder().setKey("role").addValues("boss"))
                                .build()))
                .hasMessage("Invalid role filter: 'boss'");
    }

    @Test
    void aNameMeansTheNodeThatIsUpAndNoneIsRemovedByChance() {
        var gone = ControlFixture.node("0former", "w1", NodeRole.ROLE_WORKER).toBuilder();
        gone.getStatusBuilder().setState(NodeState.NODE_DOWN);
        fixture.change(changes -> changes.create(gone.build()));

        assertThat(node("w1").getId()).isEqualTo(WORKER);
        assertThatThrownBy(() -> control.nodes()
                        .remove(RemoveNodeRequest.newBuilder()
                                .setId("w1")
                                .setForce(true)
                                .build()))
                .hasMessage("node w1 is ambiguous (2 matches found): 0former (down), 0worker (ready). Use an id");
        control.nodes().remove(RemoveNodeRequest.newBuilder().setId("0former").build());
    }

    @Test
    void aNodeThatIsNotHeardOfCanBeRemoved() {
        for (var state : List.of(NodeState.NODE_DISCONNECTED, NodeState.NODE_UNKNOWN)) {
            var node = ControlFixture.node("0" + state.getNumber(), "x", NodeRole.ROLE_WORKER).toBuilder();
            node.getStatusBuilder().setState(state);
            fixture.change(changes -> changes.create(node.build()));
            control.nodes().remove(RemoveNodeRequest.newBuilder().setId("x").build());
        }
        assertThat(fixture.state().nodes()).hasSize(2);
    }
}

package dev.muster.manager.control.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Annotations;
import dev.muster.api.ListTasksRequest;
import dev.muster.api.Network;
import dev.muster.api.NetworkSpec;
import dev.muster.api.NodeProblem;
import dev.muster.api.NodeState;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.simulation.Specs;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Lists of tasks show the problems of their nodes. */
class TaskProblemsTest {
    private final ControlFixture fixture = new ControlFixture();

    /** The errors of a running task in a network, a running one in none, and one that has failed. */
    private List<String> errors(NodeState state, NodeProblem.Builder problem) {
        var service = fixture.service(ControlFixture.spec("web", "nginx"));
        var node = Specs.node("n1");
        node.getStatusBuilder().setState(state);
        node.getDescriptionBuilder().addProblems(problem.setMessage("no tunnel"));
        var task = Task.newBuilder()
                .setServiceId(service.getId())
                .setRevision(1)
                .setNodeId("n1")
                .setDesiredState(TaskState.TASK_RUNNING);
        task.getStatusBuilder().setState(TaskState.TASK_RUNNING);
        var inNetwork = task.clone().setId("t1").setSlot(1);
        inNetwork.addNetworksBuilder().setNetworkId("back");
        var failed = inNetwork.clone().setId("t3").setSlot(3);
        failed.getStatusBuilder().setState(TaskState.TASK_FAILED).setErr("exit 1");
        fixture.change(changes -> changes.create(node.build())
                .create(Network.newBuilder()
                        .setId("back")
                        .setSpec(NetworkSpec.newBuilder()
                                .setAnnotations(Annotations.newBuilder().setName("back")))
                        .build())
                .create(inNetwork.build())
                .create(task.setId("t2").setSlot(2).build())
                .create(failed.build()));
        return fixture.control.tasks().list(ListTasksRequest.getDefaultInstance()).getTasksList().stream()
                .map(listed -> listed.getStatus().getErr())
                .toList();
    }

    @Test
    void aNetworksProblemIsShownWithItsLiveTasks() {
        assertThat(errors(NodeState.NODE_READY, NodeProblem.newBuilder().addNetworkIds("back")))
                .containsExactly("no tunnel", "", "exit 1");
    }

    @Test
    void aProblemOfTheWholeNodeIsShownWithAllLiveTasks() {
        assertThat(errors(NodeState.NODE_READY, NodeProblem.newBuilder().setAllTasks(true)))
                .containsExactly("no tunnel", "no tunnel", "exit 1");
    }

    @Test
    void aTasksOwnProblemFollowsItsError() {
        assertThat(errors(NodeState.NODE_READY, NodeProblem.newBuilder().setTaskId("t3")))
                .containsExactly("", "", "exit 1; no tunnel");
    }

    @Test
    void theLastReportOfANodeThatIsDownDoesNotCount() {
        assertThat(errors(NodeState.NODE_DOWN, NodeProblem.newBuilder().setAllTasks(true)))
                .containsExactly("", "", "exit 1");
    }
}

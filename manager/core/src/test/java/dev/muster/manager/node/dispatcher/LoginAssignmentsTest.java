package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ClusterLogin;
import dev.muster.api.Ids;
import dev.muster.api.Kind;
import dev.muster.api.LoginStatus;
import dev.muster.api.TaskState;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LoginAssignmentsTest {
    private final Cluster3 cluster = new Cluster3();

    private static ClusterLogin login(String registry) {
        return ClusterLogin.newBuilder().setId(registry).setAuth("first").build();
    }

    private ClusterLogin.Builder stored() {
        return Objects.requireNonNull(cluster.state().logins().get("docker.io")).toBuilder();
    }

    private List<String> holders(String registry) {
        return Stream.of("node1", "node2", "node3")
                .filter(node -> AssignmentSets.of(cluster.state(), node).containsKey(ItemKey.login(registry)))
                .toList();
    }

    @Test
    void aNodeHasALoginOnlyWhileItHasATaskFromThatRegistry() {
        cluster.create(login("docker.io"));
        cluster.create(login("r.example"));
        assertThat(holders("docker.io")).containsExactly("node1", "node2");
        assertThat(holders("r.example")).isEmpty();

        cluster.task("web1", task -> task.setStatus(Cluster3.status(TaskState.TASK_FAILED)));

        assertThat(holders("docker.io")).containsExactly("node2");
    }

    @Test
    void aNodeGetsTheLoginForTheImageThatItPullsAhead() {
        cluster.create(login("r.example"));
        var next = cluster.state().revision("0web", 1).orElseThrow().toBuilder()
                .clearMeta()
                .setId(Ids.revision("0web", 2))
                .setRevision(2);
        next.getTaskBuilder().getContainerBuilder().setImage("R.example:443/web:2");
        cluster.create(next.build());

        cluster.task("web1", task -> task.setNextRevision(2));

        assertThat(holders("r.example")).containsExactly("node1");
    }

    @Test
    void onlyNewCredentialsConcernNodesAndOnlyThoseThatUseThem() {
        assertThat(concerned(() -> cluster.create(login("r.example")))).isEmpty();
        assertThat(concerned(() -> cluster.create(login("docker.io")))).containsExactly("node1", "node2");
        assertThat(concerned(() -> cluster.update(
                        stored().setStatus(LoginStatus.newBuilder().setError("down"))
                                .build())))
                .isEmpty();
        assertThat(concerned(() -> cluster.update(stored().setAuth("second").build())))
                .containsExactly("node1", "node2");
        assertThat(concerned(() -> cluster.delete(Kind.KIND_REGISTRY, "docker.io")))
                .containsExactly("node1", "node2");
    }

    /** The nodes whose own items are compared again after a change. */
    private List<String> concerned(Runnable change) {
        try (var subscription = cluster.log.states().subscribe()) {
            change.run();
            return List.copyOf(new TreeSet<>(
                    NodeChanges.of(subscription.poll().orElseThrow()).tasks().keySet()));
        }
    }
}

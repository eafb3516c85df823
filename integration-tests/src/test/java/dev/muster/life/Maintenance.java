package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Run;
import dev.muster.life.Census.Container;
import java.time.Duration;
import java.util.List;

/** What clustered software relies on. Each event begins with all hosts up, and leaves the model as it has found it. */
record Maintenance(Life life) {
    /** The second member runs on until the first is back, and each command that waits keeps its promise. */
    void drainTwoHosts() {
        life.type("muster service scale db=3").ok();
        var members = life.census().of(Service.DB);
        var first = members.getLast();
        var second = members.getFirst();

        set(first, "drain --detach=false");
        assertThat(tasksOn(first)).isEmpty();
        assertThat(set(second, "drain"))
                .contains("keeps running on node-" + second.host(), "node-" + first.host() + " is drained");
        assertThat(life.type("muster node update --availability drain --timeout 5s node-" + second.host())
                        .exit())
                .isEqualTo(124);
        assertThat(life.census().of(Service.DB)).containsExactlyElementsOf(members.subList(0, 2));

        set(first, "active --detach=false");
        assertThat(tasksOn(first)).map(Container::service).contains(Service.DB, Service.EDGE);
        set(second, "drain --detach=false");
        assertThat(tasksOn(second)).isEmpty();
        assertThat(life.census().of(Service.DB)).hasSize(2);
        set(second, "active --detach=false");
        life.type("muster service scale db=" + life.model.desired(Service.DB)).ok();
    }

    private String set(Container onHost, String availability) {
        return life.type("muster node update --availability " + availability + " node-" + onHost.host() + " 2>&1")
                .ok();
    }

    private List<Container> tasksOn(Container other) {
        return life.census().containers().stream()
                .filter(container -> container.host() == other.host() && container.service() != Service.ALONE)
                .toList();
    }

    /** An unhealthy task outlives a restart of its daemon, and is not counted meanwhile. */
    void keepUnhealthyTask() {
        life.type("muster service update -q --unhealthy keep web").ok();
        var task = life.census().of(Service.WEB).getFirst();
        var mark = "" + task.file("/tmp/unhealthy");
        int replicas = life.model.desired(Service.WEB);
        Run.command(Duration.ofSeconds(30), List.of("touch", mark)).ok();
        awaitReplicas(replicas - 1);

        life.host("stop", task.host());
        life.startDaemon(task.host());
        life.awaitLeader();
        awaitReplicas(replicas - 1);
        Run.command(Duration.ofSeconds(30), List.of("rm", mark)).ok();
        awaitReplicas(replicas);

        life.type("muster service update -q --label-rm muster.unhealthy web").ok();
        assertThat(life.census().containers()).contains(task);
    }

    private void awaitReplicas(int healthy) {
        life.await(() -> assertThat(life.cluster
                        .type(life.model.manager(), "docker service ls -f name=web --format {{.Replicas}}")
                        .ok())
                .startsWith(healthy + "/"));
    }
}

package dev.muster.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.Run;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** One of the two clusters on the same hosts, as Docker's client sees it. Host 1 is a manager of both. */
record Side(TestCluster cluster, String socket) {
    static final Duration SOON = Duration.ofMinutes(3);

    static Side swarm(TestCluster cluster) {
        return new Side(cluster, "unix:///var/run/docker.sock");
    }

    static Side muster(TestCluster cluster) {
        return new Side(cluster, "$MUSTER_HOST");
    }

    /** Runs a shell line in which {@code docker} talks to this cluster. It ends at the first command that fails. */
    Run type(int host, String line) {
        return cluster.type(host, "set -e; export DOCKER_HOST=" + socket + "\n" + line);
    }

    List<String> services() {
        return type(1, "docker service ls --format '{{.Name}}'").lines();
    }

    /** The IDs of the tasks' containers that run, as the hosts themselves report them. */
    List<String> containers() {
        int hosts = Integer.parseInt(cluster.variable("MUSTER_NODES"));
        return IntStream.rangeClosed(1, hosts)
                .boxed()
                .flatMap(host -> type(host, "docker ps -q -f label=com.docker.swarm.task.id").lines().stream())
                .sorted()
                .toList();
    }

    /** Waits until every service has all its tasks, and every job has completed. */
    void awaitServices(int count) {
        Eventually.within(
                SOON,
                () -> assertThat(type(1, "docker service ls --format '{{.Name}} {{.Replicas}}'")
                                .lines())
                        .as(() -> type(1, "docker service ps --no-trunc $(docker service ls -q)")
                                .out())
                        .hasSize(count)
                        .allMatch(line -> line.matches("\\S+ (([1-9])/\\2|.*\\(1/1 completed\\))")));
    }

    /** What any change of a service, a task, a node or another object would change. */
    String state() {
        return type(1, """
            for kind in service secret config node; do
                docker $kind ls -q | sort | xargs -r docker $kind inspect -f '{{.ID}} {{json .Spec}}'
            done
            docker network ls -q | sort; docker volume ls -q | sort; docker image ls -q | sort
            """).ok() + tasks() + containers();
    }

    /** The IDs of all tasks, also of those that have ended. */
    List<String> tasks() {
        return type(1, "docker service ls -q | xargs -r docker service ps -q | sort")
                .lines();
    }

    void removeServices() {
        type(1, "docker service ls -q | xargs -r docker service rm").ok();
        Eventually.within(SOON, () -> assertThat(containers()).isEmpty());
    }
}

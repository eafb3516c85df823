package dev.muster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Background;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The stock {@code docker} command changes a cluster, without knowing that the cluster is not a Docker Swarm. */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(40)
@Tag("group.clients")
class DockerClientIT {
    private static final Duration SOON = Duration.ofSeconds(60);

    private static final String STACK = """
        version: "3.8"
        services:
          front:
            image: nginx:alpine
            networks: [mesh]
            configs: [{source: motd, target: /motd}]
            secrets: [word]
            deploy: {replicas: 2, labels: {tier: front}}
          job:
            image: busybox
            command: sh -c "cat /run/secrets/word && sleep 86400"
            secrets: [word]
        networks: {mesh: {attachable: true}}
        configs: {motd: {file: ./motd}}
        secrets: {word: {file: ./word}}
        """;

    private final TestCluster cluster;

    DockerClientIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    /** Types a line into a shell on the first manager. */
    private Run type(String line) {
        return cluster.type(1, line);
    }

    @Test
    @Order(1)
    void aServiceIsCreatedScaledUpdatedAndRolledBack() {
        var created = type("docker service create --name web --replicas 2 --env COLOUR=red --label tier=front"
                + " --update-delay 0s --update-monitor 1s nginx:alpine");
        assertThat(created.ok()).contains("converged");
        assertThat(created.err()).isEmpty();
        assertThat(type("docker service ls --format '{{.Name}} {{.Mode}} {{.Replicas}} {{.Image}}'")
                        .lines())
                .containsExactly("web replicated 2/2 nginx:alpine");

        assertThat(type("docker service scale web=3").ok()).contains("web scaled to 3", "converged");
        assertThat(type("docker service ps --format '{{.Name}} {{.CurrentState}}' web")
                        .lines())
                .hasSize(3)
                .allMatch(task -> task.contains("Running"));

        assertThat(type("docker service update --env-add COLOUR=blue --label-add tier=back web")
                        .ok())
                .contains("converged");
        assertThat(environment()).isEqualTo("[COLOUR=blue] back");
        assertThat(type("docker service rollback web").ok()).contains("converged");
        assertThat(environment()).isEqualTo("[COLOUR=red] front");
    }

    private String environment() {
        return type("docker service inspect --format '{{.Spec.TaskTemplate.ContainerSpec.Env}} {{.Spec.Labels.tier}}'"
                        + " web")
                .ok();
    }

    @Test
    @Order(2)
    void aLabelAloneRestartsNoTask() {
        var tasks = type("docker service ps -q web").lines();

        type("docker service update --label-add colour=green web").ok();

        assertThat(type("docker service ps -q web").lines()).isEqualTo(tasks);
    }

    @Test
    @Order(3)
    void refusalsUseSwarmsMessages() {
        assertThat(type("docker service create --name web -d nginx:alpine").err())
                .contains("Error response from daemon: rpc error: code = AlreadyExists desc = name conflicts with an"
                        + " existing object: service web already exists");
        assertThat(type("docker service rm nothing").err()).contains("service nothing not found");
        assertThat(type("docker network create -d overlay ingress").exit()).isEqualTo(1);
        assertThat(type("docker node rm node-4").err()).contains("is not down and can't be removed");
    }

    @Test
    @Order(4)
    void aStackFileIsDeployedAndRemoved() {
        type("mkdir -p /tmp/stack && cd /tmp/stack && echo hello >motd && echo swordfish >word && cat >stack.yml"
                        + " <<'END'\n"
                        + STACK + "END")
                .ok();

        type("cd /tmp/stack && docker stack deploy -c stack.yml shop").ok();

        Eventually.within(
                SOON,
                () -> assertThat(type("docker stack services --format '{{.Name}} {{.Replicas}}' shop")
                                .lines())
                        .containsExactlyInAnyOrder("shop_front 2/2", "shop_job 1/1"));
        Eventually.within(
                SOON,
                () -> assertThat(type("docker service logs shop_job").ok()).contains("swordfish", "shop_job.1"));
        assertThat(type("docker network inspect --format '{{.Driver}} {{.Attachable}}' shop_mesh")
                        .ok())
                .isEqualTo("overlay true");
        type("docker stack rm shop").ok();
        Eventually.within(
                SOON,
                () -> assertThat(type("docker network ls -q -f name=shop && docker secret ls -q && docker config ls -q")
                                .ok())
                        .isEmpty());
    }

    @Test
    @Order(5)
    void secretsConfigsAndNetworksAreMadeAndRemoved() {
        type("printf one | docker secret create --label a=b word -").ok();
        type("printf two | docker config create text -").ok();
        type("docker network create -d overlay --attachable --subnet 10.77.0.0/24 mesh")
                .ok();

        assertThat(type("docker secret inspect --format '{{.Spec.Name}} {{.Spec.Labels}}' word")
                        .ok())
                .isEqualTo("word map[a:b]");
        assertThat(type("docker config inspect --pretty text").ok()).contains("two");
        assertThat(type("docker network inspect --format '{{(index .IPAM.Config 0).Subnet}}' mesh")
                        .ok())
                .isEqualTo("10.77.0.0/24");
        type("docker secret rm word && docker config rm text && docker network rm mesh")
                .ok();
        assertThat(type("docker network inspect mesh").err()).contains("network mesh not found");
    }

    @Test
    @Order(6)
    void aNodeIsDrainedAndTheEventsTell() {
        // The client may connect after the update.
        String since = type("date +%s.%N").ok();
        try (Background events = cluster.typeInBackground(
                1, "docker events --since " + since + " --filter type=node --format '{{json .Actor.Attributes}}'")) {
            type("docker node update --label-add zone=a --availability drain node-4")
                    .ok();

            assertThat(type("docker node inspect --format '{{.Spec.Availability}} {{.Spec.Labels}}' node-4")
                            .ok())
                    .isEqualTo("drain map[zone:a]");
            Eventually.within(
                    SOON,
                    () -> assertThat(events.out())
                            .contains("\"availability.new\":\"drain\",\"availability.old\":\"active\""));
        }
        Eventually.within(
                SOON,
                () -> assertThat(type("docker node ps --format '{{.DesiredState}}' node-4")
                                .lines())
                        .doesNotContain("Running"));
        type("docker node update --label-rm zone --availability active node-4").ok();
    }

    @Test
    @Order(7)
    void aWorkersSocketSendsUsersToAManager() {
        assertThat(cluster.type(4, "docker service create -d nginx:alpine").err())
                .contains(
                        "This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state");
    }

    @Test
    @Order(8)
    void aWorkerLeavesAndJoinsAgain() {
        assertThat(cluster.type(4, "docker swarm leave").ok()).isEqualTo("Node left the swarm.");
        Eventually.within(
                SOON,
                () -> assertThat(type("docker node inspect --format '{{.Status.State}}' node-4")
                                .ok())
                        .isEqualTo("down"));
        type("docker node rm node-4").ok();
        var token = type("docker swarm join-token -q worker").ok();
        var manager = type("docker node inspect --format '{{.ManagerStatus.Addr}}' self")
                .ok();

        assertThat(cluster.type(4, "docker swarm join --token " + token + " " + manager)
                        .ok())
                .isEqualTo("This node joined a swarm as a worker.");

        Eventually.within(
                SOON,
                () -> assertThat(type("docker node ls --format '{{.Hostname}} {{.Status}}'")
                                .lines())
                        .contains("node-4 Ready"));
    }

    @Test
    @Order(9)
    void theServiceIsRemoved() {
        assertThat(type("docker service rm web").ok()).isEqualTo("web");
        assertThat(type("docker service ls -q").ok()).isEmpty();
    }
}

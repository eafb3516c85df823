package dev.muster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The output and the effect of each swarm command of the stock {@code docker} client, in addition to the everyday uses
 * in {@link DockerClientIT}.
 */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(50)
@Tag("group.clients")
class DockerCommandsIT {
    private static final Duration SOON = Duration.ofSeconds(60);

    /** A service with every flag that a Linux node knows. */
    private static final String FULL = "docker service create -d --name full --replicas 1 --replicas-max-per-node 2"
            + " --label tier=back --container-label in=side --constraint node.role==manager --placement-pref"
            + " spread=node.labels.zone --env A=1 --env-file /tmp/env --workdir /tmp --user 0:0 --group 5 --hostname"
            + " h.{{.Task.Slot}} --entrypoint sleep --init --read-only --stop-signal KILL --stop-grace-period 2s --cap-add"
            + " NET_RAW --cap-drop CHOWN --sysctl net.ipv4.ip_unprivileged_port_start=1 --ulimit nofile=100:200"
            + " --oom-score-adj 5 --host there:10.1.1.1 --dns 10.1.1.2 --dns-option ndots:1 --dns-search lan --mount"
            + " type=tmpfs,target=/t,tmpfs-size=1m --network name=rows,alias=other --publish"
            + " published=18090,target=80,mode=host --endpoint-mode dnsrr --secret source=row,target=word,mode=0400"
            + " --config source=row,target=/text --health-cmd true --health-interval 1s --health-timeout 2s"
            + " --health-retries 3 --health-start-period 1s --health-start-interval 1s --limit-cpu 0.5 --limit-memory 64m"
            + " --limit-pids 50 --reserve-cpu 0.1 --reserve-memory 32m --log-driver json-file --log-opt max-size=1m"
            + " --restart-condition on-failure --restart-delay 1s --restart-max-attempts 3 --restart-window 9s"
            + " --update-parallelism 2 --update-delay 1s --update-monitor 1s --update-failure-action continue"
            + " --update-max-failure-ratio 0.5 --update-order stop-first --rollback-parallelism 2 --rollback-delay 1s"
            + " --rollback-monitor 1s --rollback-failure-action continue --rollback-max-failure-ratio 0.5 --rollback-order"
            + " stop-first --with-registry-auth --quiet busybox 900";

    private static final String CHANGED = "docker service update -d --label-add tier=front --container-label-rm in"
            + " --container-label-add at=top --constraint-rm node.role==manager --constraint-add node.role!=none"
            + " --placement-pref-rm spread=node.labels.zone --env-rm A --env-add B=2 --group-rm 5 --group-add 6"
            + " --host-rm there --host-add here:10.1.1.3 --dns-rm 10.1.1.2 --dns-add 10.1.1.4 --dns-option-rm ndots:1"
            + " --dns-search-rm lan --mount-rm /t --mount-add type=volume,source=rows,target=/v --network-rm rows"
            + " --publish-rm 80 --secret-rm row --config-rm row --sysctl-rm net.ipv4.ip_unprivileged_port_start"
            + " --ulimit-rm nofile --cap-add CHOWN --cap-drop NET_RAW --no-healthcheck --args 901 --replicas 2"
            + " --restart-condition any --limit-pids 60 --endpoint-mode vip --force full";

    private final TestCluster cluster;

    DockerCommandsIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    private String type(String line) {
        return cluster.type(1, line).ok();
    }

    /** What the spec of the service {@code full} has, by its fields' names. */
    private String full(String... fields) {
        return type("docker service inspect --format '{{json (index .Spec." + String.join(") (index .Spec.", fields)
                + ")}}' full");
    }

    @Test
    @Order(1)
    void swarm() {
        var token = type("docker swarm join-token -q worker");
        assertThat(type("docker swarm join-token worker"))
                .startsWith("To add a worker to this swarm, run the following command:")
                .contains("docker swarm join --token " + token);
        assertThat(type("docker swarm join-token --rotate manager"))
                .startsWith("Successfully rotated manager join token.");
        assertThat(type("docker swarm join-token --rotate -q worker"))
                .startsWith("SWMTKN-1-")
                .isNotEqualTo(token);

        assertThat(type("docker swarm update --task-history-limit 3 --cert-expiry 2000h --dispatcher-heartbeat 6s"
                        + " --snapshot-interval 9000 --max-snapshots 1"))
                .isEqualTo("Swarm updated.");
        assertThat(type("docker info"))
                .contains("Task History Retention Limit: 3", "Expiry Duration: 2 months", "Heartbeat Period: 6 seconds")
                .contains("Snapshot Interval: 9000", "Is Manager: true", "Managers: 3", "Nodes: 4");

        assertThat(type("docker swarm update --autolock")).contains("docker swarm unlock", "SWMKEY-1-");
        var key = type("docker swarm unlock-key -q");
        assertThat(type("docker swarm unlock-key --rotate")).contains("Successfully rotated", "SWMKEY-1-");
        assertThat(type("docker swarm unlock-key -q")).startsWith("SWMKEY-1-").isNotEqualTo(key);
        type("docker swarm update --autolock=false --task-history-limit 5");
        assertThat(cluster.type(1, "echo none | docker swarm unlock").err()).contains("swarm is not locked");

        var root = type("docker swarm ca");
        type("docker swarm ca --rotate --quiet");
        assertThat(type("docker swarm ca")).contains("BEGIN CERTIFICATE").isNotEqualTo(root);
        assertThat(cluster.type(1, "docker swarm leave").err()).contains("participating as a manager");
        assertThat(cluster.type(1, "docker swarm init").err()).contains("already part of a swarm");
    }

    @Test
    @Order(2)
    void node() {
        assertThat(type("docker node ls --format '{{.Hostname}} {{.Status}} {{.Availability}} {{.ManagerStatus}}'"))
                .contains("node-1 Ready Active", "node-4 Ready Active");
        assertThat(type("docker node promote node-4")).isEqualTo("Node node-4 promoted to a manager in the swarm.");
        Eventually.within(
                SOON,
                () -> assertThat(type("docker node ls -q -f role=manager").lines())
                        .hasSize(4));
        Eventually.within(
                SOON,
                () -> assertThat(type("docker node inspect --pretty node-4"))
                        .contains("Hostname:", "node-4", "Manager Status:"));
        assertThat(type("docker node demote node-4")).isEqualTo("Manager node-4 demoted in the swarm.");
        assertThat(type("docker node update --role worker --label-add row=1 node-4"))
                .isEqualTo("node-4");
        assertThat(type("docker node ls --format '{{.Hostname}}' -f node.label=row=1"))
                .isEqualTo("node-4");
        type("docker node update --label-rm row node-4");
    }

    @Test
    @Order(3)
    void serviceWithEveryFlag() {
        type("docker network create -d overlay --attachable --internal --opt com.docker.network.driver.mtu=1400 rows");
        type("echo C=3 >/tmp/env");
        type("printf one | docker secret create row - && printf two | docker config create row -");
        type(FULL);

        Eventually.within(
                SOON,
                () -> assertThat(type("docker service ls -f name=full --format '{{.Name}} {{.Replicas}}'"))
                        .isEqualTo("full 1/1 (max 2 per node)"));
        assertThat(type("docker service inspect --pretty full"))
                .contains("tier=back", "node.role==manager", "Max Replicas Per Node:   2", "Parallelism:\t2", "64MiB")
                .contains("NET_RAW", "nofile", "PublishedPort = 18090", "Endpoint Mode:\tdnsrr", "Interval = 1s");
        assertThat(full("TaskTemplate.ContainerSpec.Env")).isEqualTo("[\"C=3\",\"A=1\"]");

        type(CHANGED);

        Eventually.within(
                SOON,
                () -> assertThat(type("docker service ls -f name=full --format '{{.Replicas}}'"))
                        .startsWith("2/2"));
        assertThat(full("Labels")).isEqualTo("{\"tier\":\"front\"}");
        // The client sends them in any order.
        assertThat(full("TaskTemplate.ContainerSpec.Env")).isIn("[\"C=3\",\"B=2\"]", "[\"B=2\",\"C=3\"]");
        assertThat(full("TaskTemplate.ContainerSpec.Args")).isEqualTo("[\"901\"]");
        assertThat(full("TaskTemplate.ContainerSpec"))
                .contains(
                        "\"at\":\"top\"", "\"Groups\":[\"6\"]", "10.1.1.3 here", "\"10.1.1.4\"", "\"/v\"", "[\"NONE\"]")
                .doesNotContain("Secrets", "Configs", "Ulimits", "Sysctls", "/t\"");
    }

    @Test
    @Order(4)
    void reportsRequirementsThatNoNodeMeets() {
        String create = "docker service create -d --name odd ";
        assertThat(cluster.type(1, create + "--isolation hyperv busybox").err()).contains("Windows");
        assertThat(cluster.type(1, create + "--credential-spec file://x.json busybox")
                        .err())
                .contains("Windows");
        type(create + "--generic-resource gpu=1 busybox sleep 900");
        Eventually.within(
                SOON,
                () -> assertThat(type("docker service ps --no-trunc --format '{{.Error}}' odd"))
                        .contains("insufficient resources"));
        type("docker service rm odd");
    }

    @Test
    @Order(5)
    void serviceTasksLogsAndJobs() {
        // The detached update may still be replacing a task.
        Eventually.within(
                SOON,
                () -> assertThat(
                                type("docker service ps --no-trunc -f desired-state=running --format '{{.Name}}' full"))
                        .contains("full.1", "full.2"));
        type("docker service create --quiet --name speaker --stop-signal KILL busybox sh -c 'echo one; echo two;"
                + " exec sleep 900'");
        Eventually.within(
                SOON,
                () -> assertThat(type("docker service logs --raw speaker")).isEqualTo("one\ntwo"));
        assertThat(type("docker service logs -n 1 --no-task-ids speaker"))
                .startsWith("speaker.1@node-")
                .endsWith("| two");
        assertThat(type("docker service logs -t --details --since 1h --no-trunc speaker")
                        .lines())
                .hasSize(2)
                .allMatch(line -> line.matches("20\\d\\d-.*Z speaker\\.1\\.[a-z0-9]{25}@node-\\d +\\| .*"));
        assertThat(type("docker service logs --raw $(docker service ps -q speaker)"))
                .isEqualTo("one\ntwo");

        assertThat(type("docker service create --name job --mode replicated-job --replicas 2 --max-concurrent 1"
                        + " --restart-condition none busybox true"))
                .contains("job complete");
        assertThat(type("docker service ls -f mode=replicated-job --format '{{.Mode}} {{.Replicas}}'"))
                .isEqualTo("replicated job 0/1 (2/2 completed)");
        assertThat(type("docker service rm full speaker job")).isEqualTo("full\nspeaker\njob");
    }

    @Test
    @Order(6)
    void stack() {
        type("printf 'version: \"3.8\"\\n"
                + "services:\\n"
                + "  one: {image: busybox, command: sleep 900, stop_signal: KILL}\\n"
                + "  two: {image: busybox, command: sleep 900, stop_signal: KILL}\\n"
                + "' >/tmp/two.yml; sed /two/d /tmp/two.yml >/tmp/one.yml");
        assertThat(type("docker stack config -c /tmp/two.yml")).contains("image: busybox");
        assertThat(type("docker stack deploy --detach=false -c /tmp/two.yml rows"))
                .contains("Creating network rows_default", "Creating service rows_one", "converged");
        assertThat(type("docker stack ls --format '{{.Name}} {{.Services}}'")).isEqualTo("rows 2");
        assertThat(type("docker stack ps --format '{{.Name}} {{.DesiredState}}' rows")
                        .lines())
                .containsExactlyInAnyOrder("rows_one.1 Running", "rows_two.1 Running");
        assertThat(type("docker stack deploy --detach --prune --resolve-image never -c /tmp/one.yml rows"))
                .contains("Removing service rows_two", "Updating service rows_one");
        assertThat(type("docker stack services --format '{{.Name}}' rows")).isEqualTo("rows_one");
        assertThat(type("docker stack rm --detach=false rows"))
                .contains("Removing service rows_one", "Removing network");
        assertThat(type("docker stack ls --format '{{.Name}}'")).isEmpty();
    }

    @Test
    @Order(7)
    void secretConfigAndNetwork() {
        assertThat(type("docker secret ls -f name=row --format '{{.Name}}' && docker config ls --format '{{.Name}}'"))
                .isEqualTo("row\nrow");
        assertThat(type("docker secret inspect --pretty row")).contains("Name:", "row", "Created at:");
        assertThat(type("docker secret rm row && docker config rm row")).isEqualTo("row\nrow");

        assertThat(type("docker network inspect -v --format '{{.Internal}} {{.Options}}' rows"))
                .startsWith("true")
                .contains("mtu:1400");
        assertThat(cluster.type(1, "docker network connect rows none").err()).contains("none");
        assertThat(cluster.type(1, "docker network disconnect rows none").err()).contains("none");
        // A prune leaves the network alone until the tasks of the removed service have stopped.
        Eventually.within(
                SOON,
                () -> assertThat(type("docker network ls -f dangling=true --format '{{.Name}}'")
                                .lines())
                        .contains("rows"));
        assertThat(type("docker network prune -f")).contains("Deleted Networks:", "rows");
        assertThat(type("docker network ls -q -f name=rows -f scope=swarm")).isEmpty();
        assertThat(cluster.type(1, "docker network rm -f rows").exit()).isZero();
    }

    @Test
    @Order(8)
    void system() {
        assertThat(type("docker version --format '{{.Server.APIVersion}}'")).startsWith("1.");
        assertThat(type("docker inspect --type node --format '{{.Description.Hostname}}' node-4"))
                .isEqualTo("node-4");
        // The client would round a duration down to a whole second, which may be before the removal.
        assertThat(type("docker events --since 1h --until $(date +%s.%N) --filter type=secret --filter secret=row"
                        + " --format '{{.Action}}'"))
                .isEqualTo("create\nremove");
    }
}

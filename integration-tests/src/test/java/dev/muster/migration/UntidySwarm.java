package dev.muster.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.Run;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A swarm as people leave it, and what its containers see. All services are in the stack {@code app}, except the backup. */
final class UntidySwarm {
    static final int SERVICES = 9;

    /** Only the second host has it. Nothing listens on that port. */
    private static final String DAEMON_JSON = """
        {"default-ulimits": {"nofile": {"Name": "nofile", "Soft": 4000, "Hard": 4000}},
         "log-driver": "syslog", "log-opts": {"syslog-address": "udp://127.0.0.1:5514"}}
        """;

    private static final String STACK = """
        version: "3.8"
        x-sleep: &sleep {image: "busybox:1.36", command: [sleep, 1d], stop_signal: SIGKILL}
        x-first: &first {endpoint_mode: dnsrr, placement: {constraints: [node.hostname==node-1]}}
        x-second: &second {endpoint_mode: dnsrr, placement: {constraints: [node.hostname==node-2]}}
        services:
          queue: {image: "redis:7-alpine", deploy: *first}
          forum:
            image: postgres:15-alpine
            environment: {POSTGRES_HOST_AUTH_METHOD: trust, POSTGRES_INITDB_ARGS: --wal-segsize=1}
            volumes: ["forum:/var/lib/postgresql"]
            deploy: *first
          wiki: {<<: *sleep, volumes: ["$DIR/wiki:/data"], deploy: *first}
          shop: {<<: *sleep, volumes: ["shop:/data"], deploy: {endpoint_mode: dnsrr, placement: {constraints: [node.labels.shop==yes]}}}
          dump: {<<: *sleep, volumes: ["shop:/data:ro"], deploy: {endpoint_mode: dnsrr, replicas: 0}}
          bypath: {<<: *sleep, volumes: ["/var/lib/docker/volumes/app_shop/_data:/data:ro"], deploy: *second}
          blog: {<<: *sleep, image: "blog:latest", environment: {COLOUR: green}, deploy: *second}
          proxy: {<<: *sleep, volumes: ["/var/run/docker.sock:/sock"], deploy: *first}
        volumes: {forum: {}, shop: {}}
        """;

    /** Each line begins with its aspect. */
    private static final String VIEW = """
        echo files $(find /data /own -type f ! -name '*.rdb' 2>/dev/null | sort | xargs -r grep -H '')
        echo variables $(env | grep -v ^HOSTNAME= | sort)
        echo program $(cat /version 2>/dev/null; md5sum </bin/sh)
        echo limits $(ulimit -n)
        echo rows $(redis-cli get rows 2>/dev/null; psql -qAt -U postgres -c 'select n from rows' 2>/dev/null)
        """;

    private final Side swarm;
    private final Path directory;

    UntidySwarm(TestCluster cluster) throws IOException {
        swarm = Side.swarm(cluster);
        directory = Files.createDirectories(cluster.dir().resolve("outside/app/wiki"))
                .getParent();
        Files.writeString(directory.resolve("stack.yml"), STACK.replace("$DIR", directory.toString()));
        Files.writeString(directory.resolve("view.sh"), VIEW);
        Files.writeString(cluster.dir().resolve("hosts/node-2/docker/etc/daemon.json"), DAEMON_JSON);
        cluster.host("poweroff", 2);
        cluster.powerOn();
        cluster.host("start", 2);
        for (int host = 1; host <= 2; host++) {
            // The first host has an older build of the blog, and an older copy of the shop's volume.
            swarm.type(host, """
                ln -s "$(docker info -f '{{.DockerRootDir}}')/volumes" /var/lib/docker/volumes
                docker run --name build -v app_shop:/data busybox:1.36 sh -c 'echo %1$d | tee /version /data/orders'
                docker commit build blog:latest
                docker rm build
                """.formatted(host)).ok();
        }
        swarm.type(1, """
            docker node update --label-add shop=yes node-2
            docker %s --resolve-image never
            docker service create -d --name backup --constraint node.hostname==node-2 --stop-signal KILL \\
                --mount type=bind,src=/var/lib/docker/volumes,dst=/volumes,ro busybox:1.36 sleep 1d
            """.formatted(deployment())).ok();
        awaitTasks(swarm);
        exec(swarm, "app_wiki", "echo page >/data/page");
        exec(swarm, "app_blog", "mkdir /own; echo draft >/own/draft");
        Eventually.within(Side.SOON, () -> exec(swarm, "app_forum", "pg_isready -h 127.0.0.1"));
        exec(swarm, "app_forum", "psql -U postgres -c \"create table rows as select 0 as n\"");
    }

    /** The arguments of {@code docker} or {@code muster}. */
    String deployment() {
        return "stack deploy -c " + directory + "/stack.yml app";
    }

    void awaitTasks(Side side) {
        Eventually.within(Side.SOON, () -> assertThat(side.containers()).hasSize(SERVICES - 1));
    }

    /** Redis has it only in memory. */
    void write(Side side, int number) {
        exec(side, "app_queue", "redis-cli set rows " + number);
        exec(side, "app_forum", "psql -U postgres -c \"update rows set n = " + number + "\"");
    }

    String exec(Side side, String service, String script) {
        return run(side, service, "sh -c '" + script + "'").ok().strip();
    }

    private Run run(Side side, String service, String command) {
        int host = List.of("app_shop", "app_bypath", "app_blog", "backup").contains(service) ? 2 : 1;
        return side.type(
                host, "docker exec -i $(docker ps -qf label=com.docker.swarm.service.name=" + service + ") " + command);
    }

    /** By "SERVICE ASPECT". */
    Map<String, String> views(Side side) {
        awaitTasks(side);
        Eventually.within(Side.SOON, () -> exec(side, "app_forum", "pg_isready -h 127.0.0.1"));
        var views = new TreeMap<String, String>();
        for (var service : List.of("app_queue", "app_forum", "app_wiki", "app_shop", "app_bypath", "app_blog")) {
            run(side, service, "sh <" + directory + "/view.sh")
                    .lines()
                    .forEach(line -> views.put(service + " " + line.split(" ", 2)[0], line));
        }
        return views;
    }
}

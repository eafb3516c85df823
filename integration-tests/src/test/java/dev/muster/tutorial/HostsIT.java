package dev.muster.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code node add}, run on the first of three new hosts. The cluster has autolock. */
@OnCluster(managers = 1, workers = 2, empty = true)
@Tag("group.install")
class HostsIT {
    private static final String NODES = "muster node ls --format '{{.Hostname}} {{.Status}} {{.ManagerStatus}}'";
    private static final String DAEMON = "systemctl show --property MainPID --value musterd";

    private final TestCluster cluster;
    private final Path deb = TestCluster.debianPackage();
    private final String version = deb.getFileName().toString().split("_", -1)[1];

    HostsIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    @Test
    @Order(1)
    void aHostWithAClosedPortFailsWhileAnotherJoins() throws IOException {
        for (String file : List.of(deb.getFileName().toString(), "muster-docker_" + version + "_all.deb")) {
            Files.copy(deb.resolveSibling(file), cluster.file(1, "/root/" + file));
        }
        cluster.type(1, "apt-get install --yes ./muster*.deb && muster swarm init --autolock")
                .ok();
        cluster.type(
                        3,
                        "nft 'add table inet wall; add chain inet wall in { type filter hook input priority 0; };"
                                + " add rule inet wall in udp dport 4789 drop'")
                .ok();

        Path leftOver = Files.createDirectory(cluster.file(2, "/var/tmp/muster-package.earlier"));

        Run add = add("--label zone=b deploy@%2$s root@%3$s root@%2$s:22 root@%2$s:2222");

        assertThat(add.exit()).as("%s", add).isEqualTo(1);
        assertThat(add.out().lines())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .startsWith(cluster.address(2))
                                .endsWith(": installed, joined as node-2"),
                        line -> assertThat(line)
                                .startsWith(cluster.address(3))
                                .contains("not joined: 4789/udp does not arrive"),
                        line -> assertThat(line).endsWith("Open the ports, and run the command again"),
                        line -> assertThat(line).contains(":2222", "not joined: ", "Connection refused"));
        assertThat(leftOver).doesNotExist();
        assertThat(add.err()).contains(":22: this is the same host as " + cluster.address(2));
        assertThat(cluster.type(1, NODES).lines()).containsExactly("node-1 Ready Leader", "node-2 Ready");
        assertThat(cluster.type(1, "muster node inspect --format '{{.Spec.Labels.zone}}' node-2")
                        .ok())
                .isEqualTo("b");
    }

    @Test
    @Order(2)
    void aHostOfAnotherClusterIsRefusedAndSoIsAnUnknownHostKey() {
        cluster.type(3, "nft delete table inet wall && muster swarm init").ok();
        cluster.type(
                        1,
                        "printf 'Host unknown\\nHostName %s\\nHostKeyAlias unknown\\n' >.ssh/config"
                                .replace("%s", cluster.address(3)))
                .ok();

        Run add = add("root@%3$s unknown");

        assertThat(add.exit()).as("%s", add).isEqualTo(1);
        assertThat(add.out())
                .contains("it belongs to another cluster", "ssh does not know its host key: run 'ssh unknown' once");
        assertThat(cluster.type(3, NODES).ok()).isEqualTo("node-3 Ready Leader");
        cluster.type(3, "muster swarm leave --force").ok();
    }

    @Test
    @Order(3)
    void theHostJoinsOnceThePortIsOpenAndNeedsNoPackage() {
        assertThat(
                        add("--role manager --package /home --advertise-addr %3$s/24 --open-firewall --listen-addr 0.0.0.0:2477 root@%3$s")
                                .ok())
                .endsWith(": joined as node-3");
        assertThat(cluster.type(1, NODES).lines()).endsWith("node-3 Ready Reachable");
        assertThat(cluster.type(1, "muster node inspect --format '{{.ManagerStatus.Addr}}' node-3")
                        .ok())
                .isEqualTo(cluster.address(3) + ":2477");
        assertThat(cluster.type(3, "cat /proc/$(" + DAEMON + ")/cmdline").ok()).contains("--open-firewall");
    }

    @Test
    @Order(4)
    void aRepeatChangesNothing() {
        String specs = "muster node inspect --format '{{.ID}} {{json .Spec}}' node-1 node-2 node-3";
        List<String> before = cluster.type(1, specs).lines();
        List<String> daemons = onEachHost(DAEMON);

        Run add = add("--role worker --label zone=b root@%2$s root@%3$s");

        assertThat(add.exit()).as("%s", add).isEqualTo(1);
        assertThat(add.out())
                .contains(
                        "already a member, as node-2\n",
                        "not changed: it is a member",
                        "but a manager: use 'muster node demote node-3'");
        assertThat(cluster.type(1, specs).lines()).isEqualTo(before);
        assertThat(onEachHost(DAEMON)).isEqualTo(daemons);
    }

    @Test
    @Order(5)
    void musterDockerProvidesDockersGroupUnitAndDirectories() {
        assertThat(cluster.type(1, DAEMON.replace("musterd", "docker")).ok())
                .isEqualTo(cluster.type(1, DAEMON).ok());
        assertThat(cluster.type(1, "runuser -u nobody -- /usr/bin/docker ps").err())
                .contains("Permission denied");
        cluster.type(1, "runuser -u nobody -g docker -- env HOME=/nonexistent /usr/bin/docker ps")
                .ok();
        assertThat(cluster.type(1, "find /run/muster -mindepth 1 -maxdepth 1 -type d -perm /o=rwx -printf '%f '")
                        .ok())
                .isEqualTo("containerd");

        String tool = "muster run --rm -v /var/lib/docker/volumes:/v -v /var/lib/docker/containers:/c busybox:1.36 ";
        cluster.type(1, "muster run --name writer -v data:/data busybox:1.36 sh -c 'echo kept >/data/f; echo said'")
                .ok();
        assertThat(cluster.type(1, tool + "sh -c 'cat /v/data/_data/f /c/*/*-json.log'")
                        .ok())
                .startsWith("kept\n")
                .contains("{\"log\":\"said\\n\"");
        assertThat(cluster.type(2, tool + "true").err()).contains("use /var/lib/muster/", "muster-docker");
    }

    /** In the arguments, {@code %2$s} is the address of host 2. */
    private Run add(String arguments) {
        return cluster.type(1, "muster node add " + arguments.formatted("", cluster.address(2), cluster.address(3)));
    }

    private List<String> onEachHost(String line) {
        return IntStream.rangeClosed(1, 3)
                .mapToObj(host -> cluster.type(host, line).ok())
                .toList();
    }
}

package dev.muster.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Background;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** {@code node add} and {@code node upgrade}, run on the first of three new hosts. The cluster has autolock. */
@OnCluster(managers = 1, workers = 2, empty = true)
class HostsIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Duration UPGRADE = Duration.ofMinutes(6);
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
        assertThat(add("--role manager --package /home --advertise-addr %3$s/24 root@%3$s")
                        .ok())
                .endsWith(": joined as node-3");
        assertThat(cluster.type(1, NODES).lines()).endsWith("node-3 Ready Reachable");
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
    void anUpgradeLosesNoRequestAndKeepsTheContainers() throws IOException {
        cluster.type(1, "muster service create --quiet --name web --mode global --publish 80:80 nginx:alpine")
                .ok();
        String later = makeLaterPackages();
        // The first host cannot log in to itself, and root cannot log in to the second.
        cluster.type(1, "rm /root/.ssh/authorized_keys /home/deploy/.ssh/authorized_keys")
                .ok();
        cluster.type(2, "rm /root/.ssh/authorized_keys").ok();
        List<String> containers = onEachHost("pgrep --oldest nginx");
        List<String> daemons = onEachHost(DAEMON);

        Run refused = cluster.type(1, "muster node upgrade --package later");
        assertThat(refused.exit()).as("%s", refused).isEqualTo(1);
        assertThat(refused.out()).startsWith("node-2   cannot be upgraded: ").contains("Permission denied");
        assertThat(onEachHost(DAEMON)).isEqualTo(daemons);

        String command = "muster node upgrade --package later --ssh-user deploy";
        String urls = "http://{%s,%s,%s}/".formatted(cluster.address(1), cluster.address(2), cluster.address(3));
        Eventually.within(
                SOON,
                () -> cluster.outside("curl", "-sf", "-m", "5", "--fail-early", urls)
                        .ok());
        Path stop = cluster.dir().resolve("load-stop");
        try (Background load = cluster.outsideInBackground(
                        "until [ -e %s ]; do curl -s -m 10 --rate 30/s -H 'Connection: close' -w '\\n= %%{http_code}\\n' '%s?[1-10]'; done; true"
                                .formatted(stop, urls));
                Background upgrade = cluster.typeInBackground(1, command)) {
            upgrade.ends(UPGRADE);
            Files.createFile(stop);
            load.ends(SOON);
            String upgraded = "   upgraded from " + version + " to " + later;
            assertThat(upgrade.out().lines())
                    .containsExactly("node-3" + upgraded, "node-1" + upgraded, "node-2" + upgraded);
            List<String> answers =
                    load.out().lines().filter(line -> line.startsWith("= ")).toList();
            System.out.println("requests during the upgrade: " + answers.size());
            assertThat(answers).isNotEmpty().containsOnly("= 200");
        }
        assertThat(onEachHost("pgrep --oldest nginx")).isEqualTo(containers);
        assertThat(onEachHost("dpkg-query --show --showformat '${Version}' muster"))
                .containsOnly(later);
        assertThat(cluster.type(1, "dpkg-query --show --showformat '${Version}' muster-docker")
                        .ok())
                .isEqualTo(later);
        List<String> restarted = onEachHost(DAEMON);
        IntStream.range(0, 3).forEach(i -> assertThat(restarted.get(i)).isNotEqualTo(daemons.get(i)));

        assertThat(cluster.type(1, command).lines())
                .hasSize(3)
                .allMatch(line -> line.endsWith("runs " + later + " already"));
        assertThat(onEachHost(DAEMON)).isEqualTo(restarted);
    }

    @Test
    @Order(6)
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

    /** Copies both packages to /root/later, with a higher version, which it returns. */
    private String makeLaterPackages() {
        String later = version + "+later";
        cluster.type(1, """
            set -e
            mkdir later
            for old in muster*.deb; do
                new=later/$(echo "$old" | sed 's/%1$s/%2$s/')
                rm -rf control && dpkg-deb --control "$old" control
                sed -i 's/%1$s/%2$s/' control/control
                tar -C control -cJf control.tar.xz .
                cp "$old" "$new" && ar r "$new" control.tar.xz
            done
            """.formatted(version, later)).ok();
        return later;
    }
}

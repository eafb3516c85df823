package dev.muster.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.net.dns.DnsClient;
import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tasks that come and go, daemons that restart. */
@InLab
final class LifeKernelTest {
    @AutoClose
    private ThreeHosts cluster;

    private NetworkNamespace web1;

    @BeforeEach
    void twoTasksOfOneService() {
        cluster = new ThreeHosts();
        web1 = cluster.web("a", "web1", 11);
        cluster.web("b", "web2", 12);
    }

    @Test
    void aTaskThatStopsServingGetsNoNewConnectionsButKeepsItsOwn() {
        var client = cluster.standalone("a", "client1", 20, "front");
        var kept = cluster.callUntil("web2", client, "10.0.1.100", 8080);
        var keptByMesh = cluster.callUntil("web2", cluster.client, "10.88.0.3", 80);
        serving("web2", "b", 12, false);
        for (int i = 0; i < 4; i++) {
            assertThat(Traffic.ask(client, "10.0.1.100", 8080)).startsWith("web1");
            assertThat(Traffic.ask(cluster.client, "10.88.0.1", 80)).startsWith("web1");
        }
        assertThat(kept.ask()).isEqualTo("web2 10.0.1.20");
        assertThat(keptByMesh.ask()).isEqualTo("web2 " + ThreeHosts.CLIENT);
        serving("web2", "b", 12, true);
        assertThat(ThreeHosts.answers(client, "10.0.1.100", 8080)).containsExactly("web1 10.0.1.20", "web2 10.0.1.20");
        kept.close();
        keptByMesh.close();
    }

    @Test
    void aServiceWithoutServingTasksRefusesAtOnce() {
        var client = cluster.standalone("a", "client1", 20, "front");
        serving("web1", "a", 11, false);
        serving("web2", "b", 12, false);
        assertThat(Traffic.ask(client, "10.0.1.100", 8080)).isEqualTo("Connection refused");
        assertThat(Traffic.ask(cluster.client, "10.88.0.3", 80)).isEqualTo("Connection refused");
        assertThat(Traffic.askUdp(cluster.client, "10.88.0.3", 53)).isEqualTo("unreachable");
    }

    /** As when a host has lost its power, and nobody knows yet. */
    @Test
    void aClientThatGetsNoAnswerMeetsAnotherTask() {
        var client = cluster.standalone("a", "client1", 20, "front");
        serving("web2", "b", 12, false);
        serving("silent", "b", 99, true);
        var answers = new ArrayList<String>();
        for (int i = 0; i < 2; i++) {
            answers.add(Traffic.ask(client, "10.0.1.100", 8080));
            answers.add(Traffic.ask(cluster.client, "10.88.0.3", 80));
        }
        assertThat(answers).containsOnly("web1 10.0.1.20", "web1 " + ThreeHosts.CLIENT);
    }

    /** A task that has just started, or is about to end. */
    @Test
    void aClientThatIsRefusedMeetsAnotherTask() {
        var client = cluster.standalone("a", "client1", 20, "front");
        serving("web2", "b", 12, false);
        serving("deaf", "b", 13, true);
        cluster.attach(
                "b",
                "deaf",
                List.of(
                        ClusterTables.attachment("ingress", "10.0.0.13/24"),
                        ClusterTables.attachment("front", "10.0.1.13/24")));
        for (int i = 0; i < 4; i++) {
            assertThat(Traffic.ask(client, "10.0.1.100", 8080)).isEqualTo("web1 10.0.1.20");
            assertThat(Traffic.ask(cluster.client, "10.88.0.3", 80)).isEqualTo("web1 " + ThreeHosts.CLIENT);
        }
        serving("web1", "a", 11, false);
        assertThat(Traffic.ask(client, "10.0.1.100", 8080)).isEqualTo("Connection refused");
        assertThat(Traffic.ask(cluster.client, "10.88.0.3", 80)).isEqualTo("Connection refused");
    }

    @Test
    void aRestartOfTheDaemonDisturbsNothing() {
        var client = cluster.standalone("a", "client1", 20, "front");
        var kept = cluster.callUntil("web2", client, "10.0.1.100", 8080);
        var keptByMesh = cluster.callUntil("web1", cluster.client, "10.88.0.1", 80);
        assertThat(address(client, "web")).isEqualTo("10.0.1.100");

        cluster.overlays.get("a").close();
        assertThat(kept.ask()).isEqualTo("web2 10.0.1.20");
        assertThat(ThreeHosts.answers(cluster.client, "10.88.0.1", 80)).hasSize(2);

        var overlay = cluster.start("a");
        assertThat(overlay.sandboxes()).containsExactlyInAnyOrder("web1", "client1");
        overlay.program(cluster.tables.of("a"));
        assertThat(kept.ask()).isEqualTo("web2 10.0.1.20");
        assertThat(keptByMesh.ask()).isEqualTo("web1 " + ThreeHosts.CLIENT);
        assertThat(ThreeHosts.answers(client, "10.0.1.100", 8080)).containsExactly("web1 10.0.1.20", "web2 10.0.1.20");
        assertThat(ThreeHosts.answers(cluster.client, "10.88.0.1", 80)).hasSize(2);
        assertThat(address(client, "web")).isEqualTo("10.0.1.100");
        var again = overlay.attach(
                ClusterTables.sandbox("client1", ClusterTables.attachment("front", "10.0.1.20/24"), List.of()));
        assertThat(again.resolvConf())
                .containsExactly("nameserver 127.0.0.11", "search corp.example", "options attempts:5 ndots:0");
        assertThat(kept.ask()).isEqualTo("web2 10.0.1.20");
        kept.close();
        keptByMesh.close();
    }

    /** Managers may name the network again, or the container is ending slowly. */
    @Test
    void aContainerOnANetworkThatManagersDoNotNameGoesOnAsItIs() {
        var all = cluster.tables.of("a");
        var fewer = new TreeMap<>(all.networks());
        fewer.remove("back");
        cluster.overlays.get("a").close();

        var overlay = cluster.start("a");
        overlay.check();
        overlay.program(new OverlayTables(fewer, all.peers(), all.endpoints(), all.services()));
        overlay.check();
        assertThat(Traffic.ask(web1, "10.0.1.12", 8080)).isEqualTo("web2 10.0.1.11");

        overlay.program(all);
        assertThat(address(web1, "web")).isEqualTo("10.0.1.100");
        assertThat(ThreeHosts.answers(cluster.client, "10.88.0.1", 80)).hasSize(2);
    }

    /** Hosts may join after the network was made. */
    @Test
    void aHostStaysOutOfAnIngressNetworkThatWouldCutItOff() {
        var overlay = cluster.overlays.get("c");
        var all = cluster.tables.of("c");
        overlay.program(OverlayTables.EMPTY);
        cluster.tables.member("ingress", "c", "10.88.0.100/25");
        cluster.traffic.serveTcp(cluster.hosts.get("a"), 9001, "a");

        assertThatThrownBy(() -> overlay.program(cluster.tables.of("c")))
                .hasMessageContaining("contains this host's own address 10.88.0.3");

        assertThat(Traffic.ask(cluster.hosts.get("c"), "10.88.0.1", 9001)).isEqualTo("a 10.88.0.3");
        overlay.program(all);
        assertThat(ThreeHosts.answers(cluster.client, "10.88.0.3", 80)).hasSize(2);
    }

    @Test
    void publishedPortsLeadOnUntilThereAreTables() {
        cluster.overlays.get("a").close();
        var overlay = cluster.start("a");
        overlay.reserve(Set.of(2377));
        assertThat(ThreeHosts.answers(cluster.client, "10.88.0.1", 80)).hasSize(2);
        assertThat(Traffic.ask(web1, "10.0.1.12", 8080)).isEqualTo("web2 10.0.1.11");
    }

    /** A connection that was never answered keeps a namespace for minutes after its container; here an open file does. */
    @Test
    void linksGoThoughSomethingKeepsTheirNamespaceAndNothingElseHappens() {
        var client = cluster.standalone("a", "client1", 20, "front");
        assertThat(links(client)).isGreaterThan(1);
        cluster.overlays.get("a").detach("client1");
        await(Duration.ofMinutes(2), () -> links(client) == 1);
        assertThat(links(client)).as("the loopback alone").isEqualTo(1);
    }

    /** Two lines of the file are headings. */
    private static long links(NetworkNamespace namespace) {
        return Lab.procNet(namespace, "dev").lines().count() - 2;
    }

    @Test
    void changesThatCameWhileTheDaemonWasAwayAreCaughtUp() {
        var client = cluster.standalone("a", "client1", 20, "front");
        cluster.overlays.get("a").close();
        cluster.overlays.remove("a");
        cluster.tables.without("front", "web2").without("ingress", "web2").without("back", "web2");
        cluster.tables.task("front", "web3", "s1", "b", "10.0.1.13/24", true);
        cluster.tables.task("ingress", "web3", "s1", "b", "10.0.0.13/24", true);
        cluster.program();
        cluster.overlays.get("b").detach("web2");
        var web3 = cluster.attach(
                "b",
                "web3",
                List.of(
                        ClusterTables.attachment("ingress", "10.0.0.13/24"),
                        ClusterTables.attachment("front", "10.0.1.13/24")));
        cluster.traffic.serveTcp(web3, 8080, "web3");
        cluster.start("a").program(cluster.tables.of("a"));
        assertThat(ThreeHosts.answers(client, "10.0.1.100", 8080)).containsExactly("web1 10.0.1.20", "web3 10.0.1.20");
        assertThat(ThreeHosts.answers(cluster.client, "10.88.0.1", 80)).hasSize(2);
    }

    @Test
    void aSandboxThatCannotBeMadeLeavesNothing() {
        var overlay = cluster.overlays.get("a");
        var before = Lab.links(cluster.hosts.get("a"));
        assertThatThrownBy(() -> overlay.attach(
                        ClusterTables.sandbox("x", ClusterTables.attachment("front", "10.9.9.9/24"), List.of())))
                .hasMessageContaining("10.9.9.9/24 is not in the subnet of network front-name");
        assertThatThrownBy(() -> overlay.attach(
                        ClusterTables.sandbox("x", ClusterTables.attachment("elsewhere", "10.0.9.9/24"), List.of())))
                .hasMessageContaining("network elsewhere");
        assertThat(overlay.sandboxes()).containsExactly("web1");
        assertThat(Lab.links(cluster.hosts.get("a"))).isEqualTo(before);
    }

    @Test
    void aNetworkThatGoesAndComesBackAtOnceWorks() {
        cluster.overlays.get("a").detach("web1");
        for (int round = 0; round < 3; round++) {
            cluster.overlays.get("a").program(OverlayTables.EMPTY);
            assertThat(Traffic.ask(cluster.client, "10.88.0.1", 80)).isEqualTo("Connection refused");
            cluster.program();
            var client = cluster.standalone("a", "client" + round, 20 + round, "front");
            assertThat(Traffic.ask(client, "10.0.1.12", 8080)).isEqualTo("web2 10.0.1." + (20 + round));
            cluster.tables.task("ingress", "web1", "s1", "a", "10.0.0.11/24", false);
            cluster.program();
            assertThat(Traffic.ask(cluster.client, "10.88.0.1", 80)).isEqualTo("web2 " + ThreeHosts.CLIENT);
            cluster.overlays.get("a").detach("client" + round);
        }
    }

    @Test
    void sandboxesComeAndGoInParallelWhileTablesChange() throws InterruptedException {
        int workers = 4;
        for (int i = 0; i < workers * 5; i++) {
            cluster.tables.task("front", "p" + i, "s1", "a", ThreeHosts.address("front", 50 + i), true);
        }
        cluster.program();
        var overlay = cluster.overlays.get("a");
        var failures = new ConcurrentLinkedQueue<Throwable>();
        var threads = new ArrayList<Thread>();
        for (int worker = 0; worker < workers; worker++) {
            int first = worker * 5;
            threads.add(Thread.ofVirtual().start(() -> {
                try {
                    for (int i = first; i < first + 5; i++) {
                        var attachment = ClusterTables.attachment("front", ThreeHosts.address("front", 50 + i));
                        overlay.attach(ClusterTables.sandbox("p" + i, attachment, List.of()));
                        if (i % 2 == 0) {
                            overlay.detach("p" + i);
                        }
                    }
                } catch (RuntimeException e) {
                    failures.add(e);
                }
            }));
        }
        for (int round = 0; round < 10; round++) {
            cluster.tables.task("front", "other", "s1", "b", ThreeHosts.address("front", 100 + round), true);
            overlay.program(cluster.tables.of("a"));
        }
        for (var thread : threads) {
            thread.join();
        }
        assertThat(failures).isEmpty();
        assertThat(overlay.sandboxes()).hasSize(1 + workers * 5 / 2);
        assertThat(Traffic.ask(web1, "10.0.1.12", 8080)).isEqualTo("web2 10.0.1.11");
    }

    @Test
    void destroyingLeavesNothingOnTheHost() {
        cluster.standalone("a", "client1", 20, "front", "back");
        cluster.overlays.remove("a").close();
        Overlay.destroyAll(cluster.config("a"));
        var host = cluster.hosts.get("a");
        await(() -> Lab.links(host).equals(List.of("eth0")));
        assertThat(Lab.links(host)).containsExactly("eth0");
        assertThat(Lab.tables(host)).isEmpty();
        assertThat(cluster.lab.directory().resolve("a/run/netns")).doesNotExist();
        assertThat(cluster.lab.directory().resolve("a/run/sandbox-records")).doesNotExist();
        assertThat(mounts()).doesNotContain(cluster.lab.directory().resolve("a").toString());
    }

    private void serving(String id, String host, int address, boolean serving) {
        for (var network : List.of("ingress", "front", "back")) {
            cluster.tables.task(network, id, "s1", host, ThreeHosts.address(network, address), serving);
        }
        cluster.program();
    }

    private static String address(NetworkNamespace from, String name) {
        return from.call(() -> {
            try {
                return String.join(
                        " ", DnsClient.udp("127.0.0.11", name, DnsClient.A).records());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static String mounts() {
        try {
            return Files.readString(Path.of("/proc/self/mountinfo"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void await(BooleanSupplier condition) {
        await(Duration.ofMinutes(1), condition);
    }

    private static void await(Duration atMost, BooleanSupplier condition) {
        Awaitility.await()
                .atMost(atMost)
                .pollInterval(Duration.ofMillis(50))
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .untilOrTimeout(condition::getAsBoolean);
    }
}

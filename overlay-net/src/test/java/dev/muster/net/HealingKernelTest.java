package dev.muster.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.net.lb.Nftables;
import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NamespacePins;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.link.Sysctl;
import dev.muster.net.repair.OverlayException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Whatever administrators delete, restart or flush by accident is restored, and open connections survive. */
@InLab
final class HealingKernelTest {
    /**
     * The last fault: nothing translates addresses until the rules are back, so a late acknowledgement from outside can meet the
     * host itself, which ends that connection.
     */
    private static final String RULES = "the host's rules";

    @AutoClose
    private ThreeHosts cluster;

    private NetworkNamespace host;
    private NetworkNamespace web1;
    private NetworkNamespace inner;

    @BeforeEach
    void twoTasksOfOneService() {
        cluster = new ThreeHosts();
        web1 = cluster.web("a", "web1", 11);
        cluster.web("b", "web2", 12);
        inner = cluster.standalone("a", "inner", 20, "front");
        host = cluster.hosts.get("a");
        cluster.traffic.serveTcp(cluster.lab.outside(), 9000, "outside");
    }

    private Map<String, Runnable> faults() {
        var front = cluster.hidden("a", "net-front");
        var ingress = cluster.hidden("a", "net-ingress");
        var faults = new LinkedHashMap<String, Runnable>();
        faults.put("a network's bridge", () -> Lab.delete(front, "br0"));
        faults.put("a network's bridge, down", () -> Lab.down(front, "br0"));
        faults.put("a network's tunnel", () -> Lab.delete(front, "vx0"));
        faults.put("a network's tunnel, down", () -> Lab.down(front, "vx0"));
        faults.put("a container's port", () -> Lab.delete(front, "p0a00010b"));
        faults.put("a container's port, down", () -> Lab.down(front, "p0a00010b"));
        faults.put("a network's entries", () -> Lab.forget(front));
        faults.put("a network's rules", () -> Nftables.runIn(front, "flush ruleset"));
        faults.put("the ingress network's bridge", () -> Lab.delete(ingress, "br0"));
        faults.put("a container's port on the ingress network", () -> Lab.delete(ingress, "p0a00000b"));
        faults.put("the ingress network's entries", () -> Lab.forget(ingress));
        faults.put("the host's port on the ingress network", () -> Lab.delete(host, "mu-ingress"));
        faults.put("the host's port on the ingress network, down", () -> Lab.down(host, "mu-ingress"));
        faults.put("the egress bridge", () -> Lab.delete(host, "mu-egress"));
        faults.put("the egress bridge, down", () -> Lab.down(host, "mu-egress"));
        faults.put("a container's port on the egress bridge", () -> Lab.delete(host, "mueac120002"));
        faults.put("the host's entries", () -> Lab.forget(host));
        faults.put("the host's route to the ingress network", () -> Lab.flushRoutes(host, "mu-ingress"));
        faults.put("the host's route to its containers", () -> Lab.flushRoutes(host, "mu-egress"));
        faults.put("the host's forwarding", () -> host.run(() -> Sysctl.write("ipv4/ip_forward", 0)));
        faults.put(RULES, () -> Nftables.runIn(host, "flush ruleset"));
        return faults;
    }

    /** All paths to and from a container on host a. */
    private void works(String after, Traffic.Call kept, Traffic.Call published) {
        assertThat(kept.ask()).as("an open connection after: " + after).isEqualTo("web1 10.0.1.20");
        if (!after.equals(RULES)) {
            assertThat(published.ask())
                    .as("an open connection from outside after: " + after)
                    .isEqualTo("web1 10.88.0.9");
        }
        assertThat(Traffic.ask(web1, "10.0.1.12", 8080)).as(after).isEqualTo("web2 10.0.1.11");
        assertThat(Traffic.ask(web1, Lab.GATEWAY, 9000)).as(after).isEqualTo("outside 10.88.0.1");
        // Hosts that have missed probes meanwhile avoid each other until their next probe.
        Traffic.until(after, () -> ThreeHosts.answers(inner, "10.0.1.100", 8080).size() == 2);
        for (var entry : ThreeHosts.HOSTS.values()) {
            Traffic.until(
                    after + ", through " + entry,
                    () -> ThreeHosts.answers(cluster.client, entry, 80).size() == 2);
        }
    }

    @Test
    void repairsEachDeletion() {
        try (var kept = Traffic.call(inner, "10.0.1.11", 8080);
                var published = cluster.callUntil("web1", cluster.client, "10.88.0.1", 80)) {
            faults().forEach((what, fault) -> {
                fault.run();
                cluster.overlays.get("a").check();
                works(what, kept, published);
            });
        }
    }

    @Test
    void aRestartedDaemonRepairsEachDeletion() {
        try (var kept = Traffic.call(inner, "10.0.1.11", 8080);
                var published = cluster.callUntil("web1", cluster.client, "10.88.0.1", 80)) {
            faults().forEach((what, fault) -> {
                cluster.overlays.get("a").close();
                fault.run();
                cluster.start("a").program(cluster.tables.of("a"));
                works(what, kept, published);
            });
        }
    }

    @Test
    void aContainerStartsThoughABridgeHasJustBeenDeleted() {
        Lab.delete(host, "mu-egress");
        Lab.delete(cluster.hidden("a", "net-front"), "br0");
        var late = cluster.standalone("a", "late", 30, "front");
        assertThat(Traffic.ask(late, "10.0.1.12", 8080)).isEqualTo("web2 10.0.1.30");
        assertThat(Traffic.ask(late, Lab.GATEWAY, 9000)).isEqualTo("outside 10.88.0.1");
    }

    @Test
    void aContainerStartsThoughAnotherCannotBeMended() {
        new NamespacePins(cluster.config("a").runDir().resolve("netns")).remove("box-inner");
        Lab.delete(cluster.hidden("a", "net-front"), "p0a000114");
        Lab.delete(host, "mu-egress");
        var late = cluster.standalone("a", "late", 30, "front");
        assertThat(Traffic.ask(late, "10.0.1.12", 8080)).isEqualTo("web2 10.0.1.30");
        assertThat(Traffic.ask(late, Lab.GATEWAY, 9000)).isEqualTo("outside 10.88.0.1");
    }

    @Test
    void anOldNetworkThatCannotBeRemovedKeepsNothingFromWorking() {
        var pins = new NamespacePins(cluster.config("a").runDir().resolve("netns"));
        Lab.spoil(pins.path("net-old"));
        try {
            cluster.tables.task("front", "web3", "s1", "b", "10.0.1.13/24", true);
            assertThatThrownBy(cluster::program)
                    .isInstanceOf(OverlayException.class)
                    .hasMessageContaining("network old");
            cluster.overlays.get("b").program(cluster.tables.of("b"));
            var web3 = cluster.attach("b", "web3", List.of(ClusterTables.attachment("front", "10.0.1.13/24")));
            cluster.traffic.serveTcp(web3, 8080, "web3");
            assertThat(Traffic.ask(web1, "10.0.1.13", 8080)).isEqualTo("web3 10.0.1.11");
        } finally {
            pins.remove("net-old");
        }
    }

    @Test
    void aNetworkThatCannotBeAppliedIsAProblemUntilItIsInForce() {
        var overlay = cluster.overlays.get("a");
        Lab.shell(host, "ip link add taken type vxlan id 5000 dstport 4789");
        cluster.tables.change("front", network -> network.setVni(5000));
        assertThatThrownBy(() -> overlay.program(cluster.tables.of("a"))).isInstanceOf(OverlayException.class);
        assertThat(overlay.problems()).isNotEmpty().allSatisfy(problem -> {
            assertThat(problem.getMessage()).startsWith("network front-name: ");
            assertThat(problem.getNetworkIdsList()).containsExactly("front");
        });

        Lab.delete(host, "taken");

        Traffic.until("it has healed by itself", () -> overlay.problems().isEmpty());
        assertThat(Traffic.ask(inner, "10.0.1.11", 8080)).isEqualTo("web1 10.0.1.20");
    }

    /** A daemon reserves its ports while it takes up its part in the cluster: it must not fail for that. */
    @Test
    void portsAreReservedLaterWhereTheKernelRefuses() {
        var overlay = cluster.overlays.get("a");
        try (var owner = host.call(Nftables::open)) {
            owner.run("delete table ip muster-mu\n");
            owner.run("table ip muster-mu {\n  flags owner;\n}\n");
            overlay.reserve(Set.of(80));
            assertThat(Traffic.ask(cluster.client, "10.88.0.1", 80)).isEqualTo("Connection refused");
            owner.run("delete table ip muster-mu\n");
        }
        overlay.reserve(Set.of(2377));
        overlay.check();
        assertThat(ThreeHosts.answers(cluster.client, "10.88.0.1", 80)).hasSize(2);
    }

    @Test
    void reportsALossThatCannotBeRepaired() {
        cluster.overlays.get("a").close();
        new NamespacePins(cluster.config("a").runDir().resolve("netns")).remove("box-inner");
        var lost = new TreeMap<String, String>();
        var overlay = cluster.start("a");
        overlay.whenLost(lost::put);
        assertThat(lost).containsOnlyKeys("inner");
        assertThat(overlay.sandboxes()).containsExactly("web1");
    }

    @Test
    void aRestartedDaemonAdoptsWhatItCan() {
        cluster.overlays.get("a").close();
        var pins = new NamespacePins(cluster.config("a").runDir().resolve("netns"));
        pins.remove("box-inner");
        Lab.spoil(pins.path("box-inner"));
        var lost = new TreeMap<String, String>();
        var overlay = cluster.start("a");
        overlay.whenLost(lost::put);
        assertThat(lost).containsOnlyKeys("inner");
        assertThat(overlay.sandboxes()).containsExactly("web1");
        assertThat(pins.names()).doesNotContain("box-inner");
    }

    @Test
    void aFlushedFirewallIsNoticedWithinSeconds() {
        Nftables.runIn(host, "flush ruleset");
        Traffic.until("the tables are back", () -> !Lab.tables(host).isEmpty());
        assertThat(ThreeHosts.answers(cluster.client, "10.88.0.1", 80)).hasSize(2);
    }
}

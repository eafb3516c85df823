package dev.muster.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.network.NetworkFeatures;
import dev.muster.net.config.OverlayConfig;
import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.LeaseTables;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Host a is the home, and b and c are its witnesses. Host c is in no network. */
@InLab
final class LeaseKernelTest {
    private static final Ipv4 HOME = Ipv4.parse("10.88.0.1");
    private static final String AT_B = "240.0.0.2";
    private static final String AT_C = "240.0.0.3";
    private static final LeaseTables ASKS = asks(Map.of(AT_B, "10.88.0.2", AT_C, "10.88.0.3"));
    private static final LeaseTables REVOKED = grants();

    @AutoClose
    private final ThreeHosts cluster = new ThreeHosts();

    private NetworkNamespace guard;

    private static LeaseTables asks(Map<String, String> witnesses) {
        var parsed = new HashMap<Ipv4, Ipv4>();
        witnesses.forEach((address, host) -> parsed.put(Ipv4.parse(address), Ipv4.parse(host)));
        return new LeaseTables(true, Set.of(), Set.of(), parsed);
    }

    private static LeaseTables grants(String... addresses) {
        return new LeaseTables(
                true, Stream.of(addresses).map(Ipv4::parse).collect(Collectors.toSet()), Set.of(HOME), Map.of());
    }

    private Optional<Path> program(String host, LeaseTables tables) {
        return cluster.overlays.get(host).programLeases(tables);
    }

    private boolean answers(String address) {
        return Traffic.askUdp(guard, address, 9).equals("unreachable");
    }

    @BeforeEach
    void grant() {
        cluster.tables.remove("ingress");
        cluster.program();
        program("a", ASKS);
        program("b", grants(AT_B));
        program("c", grants(AT_C));
        guard = cluster.hidden("a", "leases");
    }

    @Test
    void aWitnessAnswersEveryProbeWhileItGrantsTheLease() {
        assertThat(IntStream.range(0, 100)).allMatch(_ -> answers(AT_C));

        program("c", REVOKED);
        assertThat(List.of(answers(AT_B), answers(AT_C))).containsExactly(true, false);

        program("c", grants(AT_C));
        assertThat(answers(AT_C)).isTrue();
    }

    @Test
    void aHomeNeverAnswersItself() {
        program("c", REVOKED);
        program("a", new LeaseTables(true, Set.of(Ipv4.parse(AT_C)), Set.of(), ASKS.witnesses()));

        assertThat(answers(AT_C)).isFalse();
    }

    @Test
    void anAddressMayMoveToAnotherHost() {
        program("c", REVOKED);
        program("b", grants(AT_B, AT_C));
        program("a", asks(Map.of(AT_C, "10.88.0.2")));

        assertThat(List.of(answers(AT_B), answers(AT_C))).containsExactly(false, true);
        assertThat(Lab.shell(guard, "bridge fdb")).contains("10.88.0.2").doesNotContain("10.88.0.3");
    }

    @Test
    void theNextDaemonKeepsTheDeviceAndRevokesWhatTheLastOneGranted() {
        program("c", grants(AT_C, "240.0.0.4"));
        var witness = cluster.hidden("c", "leases");
        Lab.shell(witness, "ip link set vx0 alias first");
        cluster.overlays.get("c").close();
        assertThat(answers(AT_C)).isTrue();

        Overlay.requireFreePort(cluster.config("c"));
        var next = cluster.start("c");
        next.check();
        assertThat(answers(AT_C)).isTrue();

        program("c", grants(AT_C));
        cluster.program();
        assertThat(answers(AT_C)).isTrue();
        assertThat(Lab.shell(witness, "ip link; ip address"))
                .contains("alias first")
                .doesNotContain("240.0.0.4");
    }

    @Test
    void lostPartsAreRepairedAndARevokedLeaseStaysRevoked() {
        program("b", REVOKED);
        Lab.down(guard, "vx0");
        for (var host : List.of("b", "c")) {
            Lab.shell(cluster.hidden(host, "leases"), "ip link delete vx0; ip address flush lo; ip link set lo down");
            Lab.shell(cluster.hosts.get(host), "nft flush ruleset");
        }
        cluster.overlays.values().forEach(Overlay::check);

        assertThat(List.of(answers(AT_B), answers(AT_C))).containsExactly(false, true);
    }

    @Test
    void followsANewDataPathAddressAndPort() {
        Lab.shell(cluster.hosts.get("c"), "ip address add 10.88.0.33/24 dev eth0");
        reopen("a", "10.88.0.1");
        reopen("c", "10.88.0.33");
        program("a", asks(Map.of(AT_C, "10.88.0.33")));
        program("c", grants(AT_C));
        List.of("a", "c").forEach(host -> cluster.overlays.get(host).program(OverlayTables.EMPTY));

        assertThat(answers(AT_C)).isTrue();
    }

    private void reopen(String host, String address) {
        var old = cluster.config(host);
        cluster.overlays.get(host).close();
        cluster.open(
                host,
                new OverlayConfig(
                        old.runDir(),
                        old.prefix(),
                        address,
                        4800,
                        old.egressSubnet(),
                        old.resolvConf(),
                        old.hostNetns(),
                        old.permissions()));
    }

    @Test
    void nothingAnswersOnceTheNamespaceIsRemovedEvenIfAProcessKeepsIt() {
        var kept = List.of(cluster.hidden("b", "leases"), cluster.hidden("c", "leases"));
        var pin = program("b", grants(AT_B)).orElseThrow();

        assertThat(program("b", LeaseTables.NONE)).isEmpty();
        cluster.overlays.get("c").close();
        Overlay.destroyAll(cluster.config("c"));

        assertThat(pin).doesNotExist();
        assertThat(kept).allMatch(namespace -> Lab.links(namespace).isEmpty());
    }

    @Test
    void aNetworkThatHasTheIdentifierKeepsItAndIsReported() {
        cluster.tables.network("old", NetworkFeatures.LEASE_VNI, false, false).member("old", "b", "10.0.3.2/24");
        cluster.program();
        var overlay = cluster.overlays.get("b");
        Traffic.until("it is reported", () -> !overlay.problems().isEmpty());

        assertThat(overlay.problems())
                .singleElement()
                .matches(problem -> problem.getMessage().contains("network old-name has their VXLAN identifier"));
        assertThat(Lab.links(cluster.hidden("b", "net-old"))).contains("vx0");

        cluster.tables.remove("old");
        cluster.program();
        overlay.check();
        assertThat(answers(AT_B)).isTrue();
    }
}

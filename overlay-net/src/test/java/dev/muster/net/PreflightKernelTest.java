package dev.muster.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.net.config.OverlayConfig;
import dev.muster.net.host.EgressSubnet;
import dev.muster.net.host.OffloadWarning;
import dev.muster.net.lb.Nftables;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.sandbox.SandboxResolver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs alone: each check binds the data path port, which the next one must find free again. */
@Isolated
@Tag("kernel")
final class PreflightKernelTest {
    @AutoClose
    private Lab lab;

    private NetworkNamespace host;

    @BeforeEach
    void oneHost() throws IOException {
        lab = Lab.open();
        host = lab.host("a", "10.88.0.1");
        Files.writeString(lab.directory().resolve("resolv.conf"), "nameserver 192.0.2.1\n");
    }

    private OverlayConfig config(String address, String egress) {
        return config(address, egress, 4789);
    }

    private OverlayConfig config(String address, String egress, int port) {
        return new OverlayConfig(
                lab.directory().resolve("run"),
                "mu",
                address,
                port,
                egress,
                lab.directory().resolve("resolv.conf"),
                Optional.of(lab.path("a")),
                Set.of());
    }

    private static List<String> checks(OverlayConfig config) {
        return Overlay.preflight(config).stream()
                .map(finding -> finding.severity() + " " + finding.check())
                .toList();
    }

    @Test
    void findsNothingOnAHostThatHasAll() {
        assertThat(Overlay.preflight(config("10.88.0.1", "172.18.0.0/16"))).isEmpty();
        assertThat(Lab.tables(host)).isEmpty();
    }

    @Test
    void saysWhatIsWrongWithAddressesPortAndResolver() throws IOException {
        Files.writeString(lab.directory().resolve("resolv.conf"), "search example.com\n");
        try (var traffic = new Traffic()) {
            traffic.serveUdp(host, 4789, "somebody");
            assertThat(checks(config("10.88.0.7", "10.88.0.0/16")))
                    .containsExactly("FATAL address", "FATAL egress", "FATAL vxlan-port", "WARNING dns");
        }
    }

    @Test
    void pointsAtFirewallsThatDrop() {
        host.run(() -> {
            try (var nftables = Nftables.open()) {
                nftables.run("""
                    table inet firewall {
                      chain passing {
                        type filter hook forward priority 0; policy drop;
                      }
                      chain coming {
                        type filter hook input priority 0; policy drop;
                      }
                    }
                    """);
            }
        });
        var findings = Overlay.preflight(config("10.88.0.1", "172.18.0.0/16"));
        assertThat(findings).hasSize(2);
        assertThat(findings.get(0).problem()).contains("inet firewall passing");
        assertThat(findings.get(0).remedy()).contains("nft insert rule inet firewall passing ");
        assertThat(findings.get(1).remedy()).contains("UDP ports 4789");
    }

    @Test
    void aTakenDataPathPortStopsOnlyAClusterThatNeedsIt() {
        try (var traffic = new Traffic()) {
            traffic.serveUdp(host, 4789, "Docker's swarm");
            assertThat(checks(config(OverlayConfig.ALONE, "172.18.0.0/16"))).containsExactly("WARNING vxlan-port");
            var config = config("10.88.0.1", "172.18.0.0/16");
            assertThatThrownBy(() -> Overlay.requireFreePort(config)).hasMessageContaining("--data-path-port");
            Overlay.requireFreePort(config("10.88.0.1", "172.18.0.0/16", 4790));
        }
    }

    @Test
    void aFreeEgressSubnetIsChosenAndKeptAndOnceInUseStopsNothing() {
        var memory = lab.directory().resolve("egress-subnet");
        var standard = config("10.88.0.1", "172.18.0.0/16");
        Lab.shell(host, """
            ip route add 0.0.0.0/1 via 10.88.0.254; ip route add 128.0.0.0/1 dev eth0
            ip link add docker_gwbridge up type bridge; ip addr add 172.18.0.1/16 dev docker_gwbridge
            """);
        assertThat(EgressSubnet.choose(standard, memory)).isEqualTo("172.19.0.0/16");
        Lab.shell(host, "ip link delete docker_gwbridge");
        assertThat(EgressSubnet.choose(standard, memory)).as("remembered").isEqualTo("172.19.0.0/16");
        var config = standard.withEgressSubnet("172.19.0.0/16");
        assertThat(checks(config)).isEmpty();

        openAndClose(config);
        Lab.shell(host, "ip route add 172.19.5.0/24 dev eth0");
        assertThat(EgressSubnet.choose(standard, memory)).as("in use").isEqualTo("172.19.0.0/16");
        assertThat(checks(config)).containsExactly("WARNING egress");
        openAndClose(config);

        Overlay.destroyAll(config);
        assertThat(EgressSubnet.choose(standard, memory)).as("after a reboot").isEqualTo("172.18.0.0/16");
    }

    @Test
    void vmwaresCardIsNamedWithItsRemedy() throws IOException {
        for (var driver : List.of("vmxnet3", "virtio_net")) {
            var device = Files.createDirectories(lab.directory().resolve(driver + "/device"));
            Files.createSymbolicLink(device.resolve("driver"), Path.of("../../bus/pci/drivers", driver));
        }
        assertThat(OffloadWarning.of(lab.directory(), "vmxnet3").orElseThrow()).contains("ethtool -K");
        assertThat(OffloadWarning.of(lab.directory(), "virtio_net")).isEmpty();
    }

    private static void openAndClose(OverlayConfig config) {
        var random = new SplittableRandom();
        try (var resolver =
                SandboxResolver.start(config, OverlayTables.EMPTY::index, System::nanoTime, random.split())) {
            Overlay.open(config, resolver, InstantSource.system(), System::nanoTime, random)
                    .close();
        }
    }
}

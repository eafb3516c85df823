package dev.muster.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.net.link.Capture;
import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import java.io.IOException;
import java.net.DatagramPacket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** An encrypted network on two hosts, with the real WireGuard, and a capture of the wire between them. */
@InLab
@ResourceLock(ThreeHosts.WIREGUARD)
final class EncryptionKernelTest {
    private static final String SECRET = "words-for-nobody-else";
    private static final String ANSWER = SECRET + " 10.0.2.20";

    @AutoClose
    private ThreeHosts cluster;

    private NetworkNamespace client;

    @BeforeEach
    void aClientAndAServer() {
        cluster = new ThreeHosts();
        cluster.tables.change(
                "back", network -> network.getSpecBuilder().getDriverBuilder().putOptions("encrypted", ""));
        cluster.traffic.serveTcp(cluster.web("b", "web2", 12), 7000, SECRET);
        client = cluster.standalone("a", "client", 20, "front", "back");
        awaitAnswer();
    }

    private void awaitAnswer() {
        Traffic.until(
                "the tunnel carries",
                () -> Traffic.ask(client, "10.0.2.100", 7000).equals(ANSWER));
    }

    private static boolean shows(Capture wire, String text) {
        return wire.raw().stream().anyMatch(frame -> new String(frame, StandardCharsets.ISO_8859_1).contains(text));
    }

    @Test
    void theWireShowsNoPlaintextEvenWithoutTheTunnel() throws IOException {
        try (var wire = Capture.open(cluster.lab.outside())) {
            Traffic.ask(client, "10.0.1.100", 7000);
            assertThat(shows(wire, SECRET)).as("a plain network").isTrue();
            assertThat(Traffic.ask(client, "10.0.2.100", 7000)).isEqualTo(ANSWER);
            assertThat(shows(wire, SECRET)).isFalse();

            cluster.overlays.get("a").close();
            var tunnels = cluster.hidden("a", "tunnels");
            Lab.delete(tunnels, "muw00a580001");
            Lab.delete(tunnels, "muw10a580001");
            try (var socket = Traffic.udp(client, "10.0.2.12", 5353)) {
                socket.send(new DatagramPacket(SECRET.getBytes(StandardCharsets.US_ASCII), SECRET.length()));
                assertThat(shows(wire, SECRET)).isFalse();
                assertThat(Traffic.ask(socket)).contains("timed out");
            }
        }
        cluster.start("a");
        cluster.program();
        awaitAnswer();
    }

    @Test
    void aPacketOfTheNetworksMtuPassesInOnePiece() {
        assertThat(Lab.shell(client, "ip link show eth1; ping -c 3 -i 0.1 -W 5 -M do -s 1362 10.0.2.12"))
                .contains("mtu 1390", " 0% packet loss");
        assertThat(Lab.shell(cluster.hidden("a", "tunnels"), "ip -o link")
                        .lines()
                        .filter(link -> link.contains(" muw")))
                .isNotEmpty()
                .allMatch(link -> link.contains("mtu 1440"));
    }

    @Test
    void aConnectionOutlivesTheDaemonAndAllKeys() {
        var first = cluster.overlays.get("a").describe().getTunnelKeysList();
        try (var call = Traffic.call(client, "10.0.2.100", 7000)) {
            cluster.overlays.get("a").close();
            assertThat(call.ask()).isEqualTo(ANSWER);
            assertThat(cluster.start("a").describe().getTunnelKeysList()).isEqualTo(first);
            for (int i = 0; i < 8; i++) {
                cluster.program();
                assertThat(call.ask()).isEqualTo(ANSWER);
                sixHoursLater(call);
            }
        }
        assertThat(cluster.overlays.get("a").describe().getTunnelKeysList())
                .hasSize(2)
                .doesNotContainAnyElementsOf(first);
    }

    @Test
    void keysStayInUseWhileManagersAreAway() {
        try (var call = Traffic.call(client, "10.0.2.100", 7000)) {
            for (int i = 0; i < 8; i++) {
                sixHoursLater(call);
            }
        }
    }

    private void sixHoursLater(Traffic.Call call) {
        cluster.now = cluster.now.plus(Duration.ofHours(6));
        for (var overlay : cluster.overlays.values()) {
            overlay.check();
            assertThat(call.ask()).as("at %s", cluster.now).isEqualTo(ANSWER);
        }
    }

    @Test
    void theTunnelsGoWithTheLastEncryptedNetwork() {
        var overlay = cluster.overlays.get("a");
        assertThat(overlay.describe().getEncryption()).containsIgnoringCase("wireguard");
        overlay.detach("client");
        cluster.tables.remove("back");
        cluster.program();
        assertThat(overlay.describe().getEncryption()).isEmpty();
        assertThat(cluster.config("a").pins().resolve("tunnels")).doesNotExist();
    }
}

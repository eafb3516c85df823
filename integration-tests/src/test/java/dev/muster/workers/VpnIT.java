package dev.muster.workers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import dev.muster.cluster.Transcript;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A manager and a worker behind NAT, on a VPN with Tailscale's MTU. */
@OnCluster(managers = 1, workers = 1, swarm = false, vpn = 1280)
@Tag("group.networks")
class VpnIT {
    private final TestCluster cluster;

    VpnIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    @Test
    @Order(1)
    void networksFitTheLinksAndAvoidTheHostsSubnets() throws IOException {
        cluster.type(2, "ip route add 10.0.0.0/23 dev wg0 table 52; ip link set wg0 mtu 1420")
                .ok();
        cluster.outside("ip", "address", "add", "2001:db8::1/64", "dev", "eth0", "nodad")
                .ok();
        cluster.type(1, "ip address add 2001:db8::11/64 dev eth0 nodad; ip route add 10.255.7.0/24 dev wg0")
                .ok();
        var addresses = " --advertise-addr wg0 --listen-addr wg0 ";
        var join = cluster.type(1, "muster swarm init" + addresses + "| grep -o -- '--token .*'")
                .ok();
        cluster.type(2, "muster swarm join" + addresses + join).ok();

        new Transcript(cluster, 1, "muster").play("vpn-networks");

        Eventually.within(
                Duration.ofSeconds(60),
                () -> assertThat(download("[2001:db8::11]")).isEqualTo("300000"));
        assertThat(download(cluster.address(1))).isEqualTo("300000");
    }

    private String download(String host) {
        return cluster.outside("sh", "-c", "curl -sSfm 10 'http://" + host + ":8180/page' | wc -c")
                .ok();
    }

    @Test
    @Order(2)
    void aSharedImageReachesTheWorkerAndAVolumeMovesBothWays() throws IOException {
        new Transcript(cluster, 1, "muster").play("vpn-storage");
    }
}

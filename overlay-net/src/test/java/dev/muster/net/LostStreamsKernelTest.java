package dev.muster.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Connections through host a, by the virtual address and by the published port, to a task on a and to one on b. */
@InLab
final class LostStreamsKernelTest {
    private static final String VIP = "10.0.1.100";
    private static final String ENTRY = "10.88.0.1";
    private static final List<String> NETWORKS = List.of("ingress", "front");

    @AutoClose
    private final ThreeHosts cluster = new ThreeHosts();

    private NetworkNamespace inner;
    private List<Traffic.Call> toA;
    private List<Traffic.Call> toB;

    @BeforeEach
    void connect() {
        cluster.web("a", "web1", 11);
        cluster.web("b", "web2", 12);
        inner = cluster.standalone("a", "inner", 31, "front");
        toA = calls("web1");
        toB = calls("web2");
    }

    private List<Traffic.Call> calls(String task) {
        return List.of(cluster.callUntil(task, inner, VIP, 8080), cluster.callUntil(task, cluster.client, ENTRY, 80));
    }

    @AfterEach
    void disconnect() {
        toA.forEach(Traffic.Call::close);
        toB.forEach(Traffic.Call::close);
    }

    private void programA() {
        cluster.overlays.get("a").program(cluster.tables.of("a"));
    }

    private void assertOnlyThoseToBAreReset() {
        assertThat(toB).map(Traffic.Call::ask).allMatch(answer -> answer.contains("reset"));
        assertThat(toA).map(Traffic.Call::ask).allMatch(answer -> answer.startsWith("web1"));
    }

    @Test
    void theyLastWhileTheirTaskStopsAndAreResetWhenItHasEnded() {
        NETWORKS.forEach(network -> cluster.tables.stopping(network, "web2"));
        programA();
        assertThat(toB).map(Traffic.Call::ask).allMatch(answer -> answer.startsWith("web2"));

        cluster.overlays.get("b").detach("web2");
        NETWORKS.forEach(network -> cluster.tables.without(network, "web2"));
        programA();
        assertOnlyThoseToBAreReset();
    }

    @Test
    void theyAreResetWhenManagersGiveUpTheTaskOfASilentHost() {
        cluster.silence("b", "a");
        NETWORKS.forEach(
                network -> cluster.tables.task(network, "web2", "s1", "b", ThreeHosts.address(network, 12), false));
        programA();
        assertOnlyThoseToBAreReset();
    }

    @Test
    void thoseToAKeptTaskOfADownNodeAreResetOnlyIfItsHostIsSilent() {
        NETWORKS.forEach(network -> cluster.tables.awaitingNode(network, "web2"));
        programA();
        assertThat(toB).map(Traffic.Call::ask).allMatch(answer -> answer.startsWith("web2"));

        cluster.silence("b", "a");
        programA();
        assertOnlyThoseToBAreReset();
    }

    @Test
    void theyOutlastASilenceOfTheHost() {
        cluster.silence("b", "a");
        programA();
        Lab.shell(cluster.hosts.get("b"), "nft delete table ip off");
        assertThat(toB).map(Traffic.Call::ask).allMatch(answer -> answer.startsWith("web2"));
    }

    @Test
    void aHalfClosedConnectionWaitsLongForItsAnswer() throws IOException {
        var slow = cluster.standalone("b", "slow", 13, "ingress", "front");
        for (var network : NETWORKS) {
            cluster.tables.task(network, "slow", "s1", "b", ThreeHosts.address(network, 13), true);
            cluster.tables.stopping(network, "web1").stopping(network, "web2");
        }
        cluster.program();

        try (var _ = Traffic.listen(slow, "0.0.0.0", 8080);
                var byName = Traffic.call(inner, VIP, 8080);
                var byPort = Traffic.call(cluster.client, ENTRY, 80)) {
            byName.finishSending();
            byPort.finishSending();
            for (var translating : List.of(cluster.hosts.get("a"), cluster.hidden("a", "net-front"))) {
                Traffic.until(
                        "the kernel keeps it for more than ten minutes",
                        () -> Lab.shell(translating, "awk '$5 > 600 && $6 == \"CLOSE_WAIT\"' /proc/net/nf_conntrack")
                                .contains(".13 "));
            }
        }
    }
}

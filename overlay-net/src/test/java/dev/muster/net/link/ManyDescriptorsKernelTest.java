package dev.muster.net.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.muster.net.ThreeHosts;
import dev.muster.net.Traffic;
import dev.muster.net.lb.ForeignChain;
import dev.muster.net.lb.HostTable.Target;
import dev.muster.net.lb.Nftables;
import dev.muster.net.lb.NftablesException;
import dev.muster.net.lb.PortProbeTable;
import dev.muster.net.plan.Ipv4;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A process with more than 1024 open files. If libnftables uses a high number, it aborts the JVM of these tests. */
@Tag("kernel")
@Isolated
final class ManyDescriptorsKernelTest {
    private final List<Integer> files = new ArrayList<>();
    private Lab lab;

    @BeforeEach
    void openLab() {
        lab = Lab.open();
    }

    @AfterEach
    void closeAll() {
        files.forEach(Libc::close);
        if (lab != null) {
            lab.close();
        }
    }

    private void takeAllLowNumbers() {
        for (int i = 0; i < 1100; i++) {
            files.add(Libc.open("/dev/null"));
        }
    }

    private String run(String commands) {
        return Nftables.runIn(lab.outside(), commands);
    }

    @Test
    void networksWork() {
        takeAllLowNumbers();
        try (var cluster = new ThreeHosts()) {
            var web = cluster.web("a", "web1", 11);

            assertThat(Traffic.ask(web, "10.0.1.100", 8080)).startsWith("web1");
            assertThat(Traffic.ask(cluster.client, "10.88.0.3", 80)).startsWith("web1");
        }
    }

    @Test
    void listingsAndErrorsAreThoseOfTheLibrary() {
        run("table ip theirs { chain in { type filter hook input priority 0; tcp dport 1 drop; }; }");
        var listing = run("list ruleset");
        var chains = lab.outside().call(ForeignChain::list);
        var bad = List.of("add nonsense", "delete table ip missing", "add table ip half; delete table ip missing");
        var errors = bad.stream().map(text -> catchThrowable(() -> run(text))).toList();

        takeAllLowNumbers();

        for (int i = 0; i < bad.size(); i++) {
            var text = bad.get(i);
            assertThatThrownBy(() -> run(text))
                    .isInstanceOf(NftablesException.class)
                    .hasMessage(errors.get(i).getMessage());
        }
        assertThat(run("list ruleset")).isEqualTo(listing);
        assertThat(chains.getFirst().rules()).hasSize(1);
        assertThat(lab.outside().call(ForeignChain::list)).isEqualTo(chains);
    }

    @Test
    void anInterruptedCallerStillWritesItsRules() {
        takeAllLowNumbers();
        try (var nftables = lab.outside().call(Nftables::open)) {
            Thread.currentThread().interrupt();
            nftables.run("add table ip written");
            assertThat(Thread.interrupted()).isTrue();
        }
        assertThat(run("list tables")).contains("written");
    }

    @Test
    void contextsHaveNoLimit() {
        var contexts = new ArrayList<Nftables>();
        try {
            lab.outside().run(() -> {
                for (int i = 0; i < 1100; i++) {
                    contexts.add(Nftables.open());
                }
            });
            contexts.getLast().run("add table ip shared");
            assertThat(contexts.getFirst().run("list tables")).contains("shared");
        } finally {
            contexts.forEach(Nftables::close);
        }
        assertThatThrownBy(() -> contexts.getLast().run("list tables")).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aPortCheckRecordsDatagrams() throws Exception {
        takeAllLowNumbers();
        var own = Ipv4.LOOPBACK;
        try (var table = lab.outside().call(() -> PortProbeTable.open(7, own, List.of(own), List.of(4789)));
                var sender = lab.outside().call(ManyDescriptorsKernelTest::datagramSocket)) {
            var payload = PortProbeTable.payload(7).array();
            sender.send(new DatagramPacket(payload, payload.length, InetAddress.ofLiteral(own.toString()), 4789));

            await().untilAsserted(() -> assertThat(table.passed()).containsExactly(new Target(own, 4789)));
        }
        assertThat(run("list tables")).isEmpty();
    }

    private static DatagramSocket datagramSocket() {
        try {
            return new DatagramSocket();
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aSocketIsGivenUpIfAnotherThreadTookTheFreeNumber() {
        var closed = new ArrayList<NetlinkSocket>();
        var opened = NetlinkSocket.openSelectable(
                () -> {
                    takeAllLowNumbers();
                    return NetlinkSocket.openNetfilter();
                },
                closed::add);
        closed.forEach(NetlinkSocket::close);

        assertThat(opened).isEmpty();
        assertThat(closed).hasSize(1);
    }

    @Test
    void rulesAreWrittenWhileOtherThreadsTakeTheLastLowNumber() throws Exception {
        takeAllLowNumbers();
        Libc.close(files.removeFirst());
        var done = new AtomicBoolean();
        List<Runnable> rivals = List.of(
                () -> Libc.close(Libc.open("/dev/null")),
                () -> NetlinkSocket.openNetfilter().close());
        try (var threads = Executors.newCachedThreadPool()) {
            var running = rivals.stream()
                    .map(rival -> threads.submit(() -> lab.outside().run(() -> {
                        while (!done.get()) {
                            rival.run();
                        }
                    })))
                    .toList();
            try {
                for (int i = 0; i < 100; i++) {
                    run("add table ip t" + i);
                }
            } finally {
                done.set(true);
            }
            for (var rival : running) {
                rival.get();
            }
        }
        assertThat(run("list tables")).hasLineCount(100);
    }
}

package dev.muster.worker.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.PortConfig;
import dev.muster.api.Route;
import dev.muster.worker.mount.Mounts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.StandardSocketOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of HAProxy's process. */
@Tag("kernel")
class RouteProcessTest {
    private ProxyLab lab;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        lab = new ProxyLab(directory);
        lab.task(2, "web");
        lab.add(lab.route("a.test", "web"));
    }

    @AfterEach
    void stop() throws IOException {
        lab.close();
    }

    @Test
    void runsUnprivilegedAndOnlyWhileThereAreRoutes() throws Exception {
        lab.reload();
        assertThat(Files.readString(Path.of("/proc/" + lab.pid() + "/status")))
                .contains("CapPrm:\t0000000000000000")
                .doesNotContain("Uid:\t0", "Gid:\t0");
        assertThat(Mounts.onTmpfs(lab.directory)).isTrue();

        lab.proxy.assign(Optional.empty(), lab::tables, () -> {});
        lab.await(() -> lab.proxy.status().isEmpty());
        assertThat(lab.processes().all()).isEmpty();
        assertThat(lab.directory).doesNotExist();
    }

    @Test
    void aNewDaemonAdoptsItAndRestartsItWithoutAManager() throws Exception {
        lab.add(lab.route("b.test", "web").setTls(Route.Tls.AUTO));
        lab.reload();
        var certificate = lab.certify("b.test");
        lab.assign();
        lab.await(() -> lab.certificate("b.test").equals(certificate));
        long pid = lab.pid();
        lab.proxy.stop();
        assertThat(lab.get("a.test/").outcome()).isEqualTo("task 2");

        lab.task(3, "web");
        lab.tasks.remove(2);
        lab.proxy = lab.newProxy();
        lab.proxy.assign(lab.proxy.resume(), lab::tables, () -> {});
        lab.await(() -> lab.status().getRunning());
        assertThat(lab.pid()).isEqualTo(pid);
        assertThat(lab.proxy.takeTraffic()).isEmpty();
        assertThat(lab.outcomes(4, "a.test/")).containsOnly("task 3");

        ProcessHandle.of(pid).orElseThrow().destroyForcibly();
        lab.await(() -> lab.processes().current().orElse(pid) != pid);
        assertThat(lab.certificate("b.test")).isEqualTo(certificate);
        assertThat(lab.outcomes(4, "a.test/")).containsOnly("task 3");
    }

    @Test
    void saysThatHaproxyIsMissingAndRecovers() {
        lab.path = "";
        lab.assign();
        lab.await(() -> lab.status().getProblem().contains("apt install haproxy"));
        assertThat(lab.status().getRunning()).isFalse();
        var acknowledged = new AtomicBoolean();
        lab.proxy.assign(
                Optional.of(new Routes(lab.settings.build(), lab.hosts)), lab::tables, () -> acknowledged.set(true));
        assertThat(acknowledged).isTrue();

        lab.path = ProxyHost.read().path().directories();
        lab.skip(Duration.ofSeconds(3));
        lab.await(() -> lab.status().getRunning() && lab.status().getProblem().isEmpty());
    }

    @Test
    void aTakenPortLeavesTheEarlierRoutesInForce() throws Exception {
        lab.reload();
        try (var other = new ServerSocket()) {
            other.setOption(StandardSocketOptions.SO_REUSEPORT, true);
            other.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), ProxyLab.freePort()));
            lab.settings.setHttpsPort(other.getLocalPort());
            lab.assign();
            lab.await(() -> lab.status().getProblem().startsWith("port " + other.getLocalPort() + " is in use"));
            lab.task(3, "web");
            lab.tasks.remove(2);
            lab.assign();
            assertThat(lab.outcomes(4, "a.test/")).containsOnly("task 3");
        }
        lab.skip(Duration.ofSeconds(3));
        lab.await(() -> lab.status().getProblem().isEmpty());

        lab.proxy.watch(() -> List.of(PortConfig.newBuilder()
                .setPublishedPort(lab.settings.getHttpPort())
                .build()));
        lab.await(() -> lab.status().getProblem().startsWith("a container publishes port"));
    }

    @Test
    @Tag("long")
    void aFrozenProcessHoldsUpNoAcknowledgementAndIsReplaced() throws Exception {
        lab.acknowledgementTimeout = Duration.ofMillis(100);
        lab.proxy = lab.newProxy();
        lab.reload();
        long pid = lab.pid();
        new ProcessBuilder("kill", "-STOP", "" + pid).start().waitFor();
        lab.task(3, "web");
        lab.assign();
        assertThat(lab.status().getRunning())
                .as("acknowledged before the socket's time limit")
                .isTrue();
        lab.await(() -> !lab.status().getRunning());
        lab.skip(Duration.ofMinutes(1));
        lab.await(() -> lab.status().getRunning());
        assertThat(lab.outcomes(4, "a.test/")).containsOnly("task 2", "task 3");
    }
}

package dev.muster.worker.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.PortConfig;
import dev.muster.api.Route;
import dev.muster.host.SearchPath;
import dev.muster.host.TestPorts;
import dev.muster.host.Tool;
import dev.muster.worker.mount.Mounts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.StandardSocketOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of HAProxy's process. */
@Tag("kernel")
class RouteProcessTest {
    @AutoClose
    private ProxyLab lab;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        lab = new ProxyLab(directory);
        lab.task(2, "web");
        lab.add(lab.route("a.test", "web"));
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
        assertThat(lab.processes().pidFile().all()).isEmpty();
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
    void followsUpdatesOfTheProgramAndOfItsLibraries(@TempDir Path bin) throws Exception {
        var real = new SearchPath(lab.path).find("haproxy").orElseThrow();
        lab.reload();
        var loaded = Files.readAllLines(Path.of("/proc/" + lab.pid() + "/maps")).stream()
                .filter(line -> line.contains("/libssl.so"))
                .map(line -> Path.of(line.substring(line.indexOf('/'))))
                .findFirst()
                .orElseThrow();
        var library = Files.copy(loaded, bin.resolve(loaded.getFileName()));
        var script =
                "#!/bin/sh\necho $1 >>%1$s/calls\nLD_PRELOAD=%2$s exec %3$s \"$@\"\n".formatted(bin, library, real);
        Files.setPosixFilePermissions(
                Files.writeString(bin.resolve("haproxy"), script), PosixFilePermissions.fromString("rwx------"));

        long first = lab.pid();
        lab.path = bin.toString();
        awaitAnotherProcess(first);

        long pid = lab.pid();
        Files.move(Files.copy(loaded, bin.resolve("new")), library, StandardCopyOption.ATOMIC_MOVE);
        awaitAnotherProcess(pid);

        lab.skip(Duration.ofMinutes(1));
        lab.assign();
        lab.assign();
        assertThat(Files.readAllLines(bin.resolve("calls"))).containsExactly("-v", "-D", "-D");
        assertThat(lab.status().getVersion())
                .startsWith(
                        Tool.HAPROXY.find(SearchPath.ofProcess()).orElseThrow().version());
        assertThat(lab.get("a.test/").outcome()).isEqualTo("task 2");
    }

    @Test
    void aBrokenNewProgramFailsOnlyTheRoutesThatNeedAReload(@TempDir Path bin) throws Exception {
        lab.reload();
        var working = lab.path;
        Files.setPosixFilePermissions(
                Files.writeString(bin.resolve("haproxy"), "#!/bin/sh\nexit 139\n"),
                PosixFilePermissions.fromString("rwx------"));
        lab.path = bin.toString();
        lab.await(() -> {
            lab.skip(Duration.ofSeconds(1));
            return lab.proxy.refusal().isPresent();
        });
        assertThat(lab.proxy.refusal().orElseThrow()).contains("its old process is kept", "exit code 139");

        lab.add(lab.route("b.test", "web"));
        lab.assign();
        lab.await(() -> lab.get("b.test/").status() == 200);
        lab.task(3, "next");
        lab.add(lab.route("c.test", "next"));
        lab.assign();
        lab.await(() -> lab.status().getHostProblemsCount() > 0);
        assertThat(lab.status().getHostProblemsMap()).containsOnlyKeys("c.test");
        assertThat(lab.status().getProblem()).isEmpty();

        lab.path = working;
        lab.skip(Duration.ofSeconds(3));
        lab.await(() -> lab.proxy.refusal().isEmpty() && lab.status().getHostProblemsCount() == 0);
        lab.await(() -> lab.get("c.test/").outcome().equals("task 3"));
    }

    private void awaitAnotherProcess(long pid) {
        // The files must be the same in two looks.
        for (int look = 0; look < 2; look++) {
            lab.skip(Duration.ofSeconds(10));
            lab.assign();
        }
        lab.await(() -> lab.processes().current().orElse(pid) != pid);
        // The acknowledgement comes after the pass that has started it.
        lab.assign();
    }

    @Test
    void theConfigurationDrawsNoWarning() throws Exception {
        lab.settings.addTrustedProxies("10.0.0.0/8").addProxyProtocol("10.0.0.0/8");
        lab.add(lab.route("a.test/b", "web").setStrip(true).addAllow("10.0.0.0/8"));
        lab.add(lab.route("*.a.test", "web").setWeight(1).setSticky(true));
        lab.add(lab.route("*.a.test", "next")
                .setWeight(1)
                .setSticky(true)
                .setTaskTls(true)
                .setH2C(true));
        lab.endpoint(3, "next");
        lab.certify("*.a.test");
        lab.reload();

        var check = new ProcessBuilder("haproxy", "-c", "-C", lab.directory.toString(), "-f", ProxyPlan.CONFIG)
                .redirectErrorStream(true)
                .start();

        assertThat(check.inputReader().lines()).noneMatch(line -> line.contains("WARNING"));
        assertThat(check.waitFor()).isZero();
    }

    @Test
    void aTakenPortLeavesTheEarlierRoutesInForce() throws Exception {
        lab.reload();
        try (var other = new ServerSocket()) {
            other.setOption(StandardSocketOptions.SO_REUSEPORT, true);
            other.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), TestPorts.reserve()));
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
    @Tag("group.routes")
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
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .until(() -> lab.status().getRunning());
        assertThat(lab.outcomes(4, "a.test/")).containsOnly("task 2", "task 3");
    }
}

package dev.muster.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.DnsConfig;
import dev.muster.api.Driver;
import dev.muster.api.TimeAndRandomness;
import dev.muster.api.image.Architectures;
import dev.muster.api.image.ImageReference;
import dev.muster.net.config.OverlayConfig;
import dev.muster.net.sandbox.SandboxResolver;
import dev.muster.worker.image.TestImage;
import dev.muster.worker.image.TestRegistry;
import dev.muster.worker.image.registry.RegistrySettings;
import dev.muster.worker.mount.MountTable;
import dev.muster.worker.runtime.containerd.RealContainerd;
import dev.muster.worker.task.ContainerDefaults;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;

/**
 * A host for one worker: a directory, a network namespace with a card, a cgroup, and a registry with busybox. Needs root.
 * Closing checks that no mount is left, and removes it all.
 */
final class RealHost implements AutoCloseable {
    static final String UNDERLAY = "192.168.77.1";
    private static final Duration DEADLINE = Duration.ofSeconds(90);

    private final Path home;
    private final String name;
    private final TestRegistry registry;
    private final ImageReference image;
    private Optional<SandboxResolver> resolver = Optional.empty();

    private RealHost(Path home, TestRegistry registry, ImageReference image) {
        this.home = home;
        this.name = home.getFileName().toString().substring(0, 12);
        this.registry = registry;
        this.image = image;
    }

    /** Skips the calling test, with the reason, where this cannot be. */
    static RealHost make() throws Exception {
        RealContainerd.require();
        var home = Files.createTempDirectory("muwn-");
        var registry = TestRegistry.start(home.resolve("registry"));
        var layout = TestImage.busybox(Files.createDirectories(home.resolve("image")))
                .write("busybox");
        var image = registry.push(layout, "busybox:1").withDigest(TestImage.digest(layout));
        var host = new RealHost(home, registry, image);
        run("ip", "netns", "add", host.name);
        run("ip", "-n", host.name, "link", "set", "lo", "up");
        // Stands for the host's network card.
        run("ip", "-n", host.name, "link", "add", "card", "type", "bridge");
        run("ip", "-n", host.name, "address", "add", UNDERLAY + "/24", "dev", "card");
        run("ip", "-n", host.name, "link", "set", "card", "up");
        return host;
    }

    Path home() {
        return home;
    }

    String name() {
        return name;
    }

    ImageReference image() {
        return image;
    }

    String auth() {
        return registry.auth();
    }

    String registry() {
        return registry.host();
    }

    Path registryHosts() throws IOException {
        return registry.hostsDirectory();
    }

    static WorkerConfig config(Path home, String name, Path registryHosts) {
        return new WorkerConfig(
                home.resolve("data"),
                home.resolve("run"),
                home.resolve("run/muster.sock"),
                Optional.empty(),
                Optional.empty(),
                Optional.of("/" + name),
                RegistrySettings.of(registryHosts),
                new ContainerDefaults(
                        Driver.getDefaultInstance(),
                        List.of(),
                        DnsConfig.getDefaultInstance(),
                        Optional.empty(),
                        List.of(),
                        List.of(home.resolve("plugins")),
                        List.of(home.resolve("cdi"))),
                Path.of("/etc/resolv.conf"),
                "muw",
                "172.29.0.0/16",
                Set.of(OverlayConfig.Permission.SHORTCUTS),
                Optional.of(Path.of("/run/netns/" + name)),
                new WorkerConfig.Host(
                        "host-1",
                        Architectures.ofThisMachine(),
                        2,
                        1L << 30,
                        1L << 29,
                        "test",
                        Map.of(),
                        List.of(),
                        true,
                        0));
    }

    static TimeAndRandomness sources() {
        return new TimeAndRandomness(
                InstantSource.system(), System::nanoTime, new SplittableRandom(1), new SecureRandom());
    }

    WorkerNode startWorker() throws IOException {
        var config = config(home, name, registryHosts());
        resolver.ifPresent(SandboxResolver::close);
        resolver = Optional.of(config.startResolver(sources()));
        return WorkerNode.start(
                config, resolver.get(), sources(), new SimpleMeterRegistry(), _ -> exchange -> exchange.respond(404));
    }

    static void run(String... command) throws IOException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.onExit().join();
        assertThat(process.exitValue()).as("%s: %s", List.of(command), output).isZero();
    }

    static void await(String what, BooleanSupplier condition) {
        Awaitility.await(what)
                .atMost(DEADLINE)
                .pollInterval(Duration.ofMillis(5))
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .until(condition::getAsBoolean);
    }

    static boolean emptyOrAbsent(Path path) {
        var files = path.toFile().list();
        return files == null || files.length == 0;
    }

    @Override
    public void close() throws IOException {
        resolver.ifPresent(SandboxResolver::close);
        registry.close();
        run("ip", "netns", "del", name);
        run(
                "sh",
                "-c",
                "for d in /sys/fs/cgroup/*/" + name + " /sys/fs/cgroup/" + name + "; do"
                        + " [ -d $d ] && find $d -depth -type d -exec rmdir {} + ; done 2>/dev/null; true");
        assertThat(MountTable.points()).noneMatch(point -> point.startsWith(home));
        run("rm", "-rf", "--one-file-system", home.toString());
    }
}

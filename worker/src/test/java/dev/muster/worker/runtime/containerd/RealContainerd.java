package dev.muster.worker.runtime.containerd;

import dev.muster.api.image.Architectures;
import dev.muster.host.SearchPath;
import dev.muster.worker.device.CdiDirectories;
import dev.muster.worker.image.TestImage;
import dev.muster.worker.image.TestRegistry;
import dev.muster.worker.image.local.ContainerdImages;
import dev.muster.worker.image.registry.RegistryClient;
import dev.muster.worker.image.registry.RegistryHosts;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;

/** A private containerd for tests, below /tmp, with its own cgroup; everything is gone when it is closed. */
public final class RealContainerd implements AutoCloseable {

    public static final Random RANDOM = new Random();

    private final Path directory;
    private final ContainerdDaemon daemon;

    private RealContainerd(Path directory, ContainerdDaemon daemon) {
        this.directory = directory;
        this.daemon = daemon;
    }

    /** Skips the calling test, with the reason, where there can be no containerd. */
    public static void require() {
        Optional<String> reason = missing();
        reason.ifPresent(each -> System.out.println("SKIPPED: " + each));
        Assumptions.assumeTrue(reason.isEmpty(), () -> reason.orElse(""));
    }

    private static Optional<String> missing() {
        if (!"root".equals(System.getProperty("user.name"))) {
            return Optional.of("tests with a real containerd need root");
        }
        for (String program :
                List.of("/usr/bin/containerd", "/usr/sbin/runc", "/usr/bin/crun", TestImage.BUSYBOX.toString())) {
            if (!Files.isExecutable(Path.of(program))) {
                return Optional.of(program + " is not installed");
            }
        }
        return TestRegistry.missing();
    }

    /** With the OCI runtime that works best here. */
    public static RealContainerd start() throws IOException {
        return start(Optional.empty());
    }

    /** @param ociRuntime name or path of the program that makes containers' processes */
    static RealContainerd start(Optional<String> ociRuntime) throws IOException {
        return start(ociRuntime, SearchPath.ofProcess());
    }

    static RealContainerd start(Optional<String> ociRuntime, SearchPath path) throws IOException {
        Path directory = Files.createTempDirectory("muster-rt-");
        ContainerdConfig config = new ContainerdConfig(
                directory.resolve("data"),
                directory.resolve("run"),
                Optional.empty(),
                ContainerdConfig.DEFAULT_NAMESPACE,
                Optional.of("/" + directory.getFileName()),
                ociRuntime,
                HostProbe.findInit());
        return new RealContainerd(directory, ContainerdDaemon.start(config, path, System::nanoTime));
    }

    public Path directory() {
        return directory;
    }

    public ContainerdDaemon daemon() {
        return daemon;
    }

    public ContainerdConfig config() {
        return daemon.config();
    }

    public ContainerdRuntime runtime() {
        return new ContainerdRuntime(
                daemon.connect(),
                daemon.config(),
                daemon.ociRuntime(),
                new CdiDirectories(List.of(directory.resolve("cdi"))),
                InstantSource.system(),
                System::nanoTime,
                RANDOM,
                new SimpleMeterRegistry());
    }

    public ContainerdImages images(Path hosts) throws IOException {
        Path work = Files.createDirectories(directory.resolve("images"));
        return new ContainerdImages(
                daemon.connect(),
                new RegistryClient(new RegistryHosts(hosts), System::nanoTime),
                work,
                directory,
                config().blobs(),
                Architectures.ofThisMachine(),
                InstantSource.system(),
                RANDOM);
    }

    static void removeCgroups(ContainerdConfig config) throws IOException {
        for (String cgroup : List.of(
                config.containersCgroup(),
                config.daemonCgroup().orElseThrow(),
                config.cgroupParent().orElseThrow())) {
            for (Path each : CgroupFiles.directories(cgroup)) {
                // A cgroup is busy until the last thread of a process that has ended is gone.
                Awaitility.await("the removal of " + each)
                        .atMost(Duration.ofMinutes(1))
                        .pollDelay(Duration.ZERO)
                        .ignoreException(FileSystemException.class)
                        .untilAsserted(() -> Files.deleteIfExists(each));
            }
        }
    }

    @Override
    public void close() throws IOException {
        try (ContainerdRuntime runtime = runtime()) {
            runtime.list().forEach(each -> runtime.delete(each.id()));
        }
        daemon.end();
        removeCgroups(config());
        new ProcessBuilder("rm", "-rf", "--one-file-system", directory.toString())
                .start()
                .onExit()
                .join();
    }
}

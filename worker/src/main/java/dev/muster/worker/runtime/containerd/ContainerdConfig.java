package dev.muster.worker.runtime.containerd;

import dev.muster.worker.runtime.RuntimeFailure;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The locations and settings of a node's containerd.
 *
 * @param dataDir holds images, file systems and the output file; survives reboots
 * @param runDir holds sockets and mounts; best on a tmpfs, need not survive reboots
 * @param address the socket of an external containerd; empty: a private one is started
 * @param namespace the containerd namespace that separates our containers from others
 * @param cgroupParent absolute path below each hierarchy; empty: containers go below /muster, and the private
 *     containerd stays in the cgroup of this process
 * @param ociRuntime name or path of the program that creates containers' processes; empty: chosen automatically
 * @param initBinary a static init for containers that want one
 */
public record ContainerdConfig(
        Path dataDir,
        Path runDir,
        Optional<Path> address,
        String namespace,
        Optional<String> cgroupParent,
        Optional<String> ociRuntime,
        Optional<Path> initBinary) {

    public static final String DEFAULT_NAMESPACE = "muster";

    /** Linux's sun_path holds 108 bytes with the closing zero. */
    private static final int SOCKET_PATH_LIMIT_BYTES = 107;

    public ContainerdConfig {
        dataDir = dataDir.toAbsolutePath().normalize();
        runDir = runDir.toAbsolutePath().normalize();
        cgroupParent.ifPresent(each -> {
            if (!each.startsWith("/") || each.contains("..")) {
                throw new IllegalArgumentException(
                        "cgroup parent '" + each + "' must begin with / and must not contain ..");
            }
        });
    }

    /** The configuration of a private containerd, with the programs that Debian's packages install. */
    public static ContainerdConfig privateOne(Path dataDir, Path runDir, Optional<String> cgroupParent) {
        return new ContainerdConfig(
                dataDir,
                runDir,
                Optional.empty(),
                DEFAULT_NAMESPACE,
                cgroupParent,
                Optional.empty(),
                HostProbe.findInit());
    }

    /** The socket to connect to. Refuses paths that are too long for a socket. */
    public Path socket() {
        Path socket = address.orElse(runDir.resolve("containerd.sock"));
        // containerd adds ".ttrpc" for its second socket.
        int length = socket.toString().getBytes(StandardCharsets.UTF_8).length + ".ttrpc".length();
        if (length > SOCKET_PATH_LIMIT_BYTES) {
            throw RuntimeFailure.invalid(
                    "the path of containerd's socket is " + length + " bytes long, but the limit is "
                            + SOCKET_PATH_LIMIT_BYTES + ": choose a shorter run directory than " + runDir);
        }
        return socket;
    }

    /** The cgroup whose children are the containers'. */
    public String containersCgroup() {
        return cgroupParent
                .map(each -> (each.equals("/") ? "" : each) + "/containers")
                .orElse("/muster");
    }

    /** The cgroup of containerd and its shims. It is a sibling of the containers' cgroups, as cgroup v2 requires. */
    Optional<String> daemonCgroup() {
        return cgroupParent.map(each -> (each.equals("/") ? "" : each) + "/containerd");
    }

    Path root() {
        return dataDir.resolve("containerd");
    }

    /** Where a private containerd has its blobs, each named by its SHA-256. */
    public Optional<Path> blobs() {
        return address.isPresent()
                ? Optional.empty()
                : Optional.of(root().resolve("io.containerd.content.v1.content/blobs/sha256"));
    }

    Path state() {
        return runDir.resolve("containerd");
    }

    /** The OCI runtime's state directory, with a subdirectory for each containerd namespace. */
    Path runtimeState() {
        return runDir.resolve("runc");
    }

    Path configFile() {
        return runDir.resolve("containerd.toml");
    }

    Path pidFile() {
        return runDir.resolve("containerd.pid");
    }

    Path outputFile() {
        return dataDir.resolve("containerd.log");
    }
}

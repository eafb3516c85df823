package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.TestCluster;
import dev.muster.host.Sleep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Watches, in the kernel, on which hosts a guard freezes its task. Any thread. */
final class Freezes implements AutoCloseable {
    /** A guard decides twice a second, so no freeze is shorter than this. */
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(200);

    private static final Path CGROUPS = Path.of("/sys/fs/cgroup");
    private static final boolean UNIFIED = Files.exists(CGROUPS.resolve("cgroup.controllers"));

    private final TestCluster cluster;
    private final Thread watcher = Thread.ofVirtual().unstarted(this::watch);
    private final Set<Integer> allowed = new HashSet<>();

    /** When each host was first seen with a frozen task, since the last settled state. */
    private final Map<Integer, Instant> seen = new HashMap<>();

    Freezes(TestCluster cluster) {
        this.cluster = cluster;
    }

    void start() {
        watcher.start();
    }

    private void watch() {
        do {
            look();
        } while (Sleep.trySleep(BETWEEN_LOOKS));
    }

    private synchronized void look() {
        Model.HOSTS.stream()
                .filter(this::isFrozen)
                .forEach(host -> seen.putIfAbsent(host, InstantSource.system().instant()));
    }

    boolean isFrozen(int host) {
        var containers = CGROUPS.resolve(
                UNIFIED ? "" : "freezer", cluster.variable("MUSTER_NODE_" + host + "_CGROUP"), "containers");
        try (var guarded = Files.newDirectoryStream(containers, "guarded-*")) {
            for (var cgroup : guarded) {
                if (Files.readString(cgroup.resolve(UNIFIED ? "cgroup.freeze" : "freezer.self_freezing"))
                                .startsWith("1")
                        && hasProcesses(cgroup)) {
                    return true;
                }
            }
            return false;
        } catch (IOException | UncheckedIOException | DirectoryIteratorException removed) {
            return false;
        }
    }

    /** After a reboot, the empty cgroup of the earlier task is frozen. */
    private static boolean hasProcesses(Path cgroup) throws IOException {
        try (var lists = Files.find(cgroup, 2, (file, _) -> file.endsWith("cgroup.procs"))) {
            for (var list : lists.toList()) {
                if (!Files.readString(list).isEmpty()) {
                    return true;
                }
            }
            return false;
        }
    }

    /** Until the next settled state. */
    synchronized void allow(int host) {
        allowed.add(host);
    }

    synchronized void check() {
        var unexpected = new HashMap<>(seen);
        unexpected.keySet().removeAll(allowed);
        Ledger.require(unexpected.isEmpty(), "tasks were frozen without a cause, by host: " + unexpected);
    }

    /** Passes once nothing is frozen any more. All hosts must be up. */
    synchronized void settle() {
        check();
        assertThat(Model.HOSTS).as("the hosts, without a frozen task").noneMatch(this::isFrozen);
        seen.clear();
        allowed.clear();
    }

    @Override
    public void close() {
        watcher.interrupt();
    }
}

package dev.muster.worker.container;

import dev.muster.api.Mount;
import dev.muster.worker.mount.BlockingCalls;
import dev.muster.worker.mount.HeldPath;
import dev.muster.worker.mount.MountFailure;
import dev.muster.worker.mount.Rebind;
import dev.muster.worker.runtime.ContainerSummary;
import dev.muster.worker.runtime.RuntimeFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;

/**
 * Mounts the daemon's socket again in the containers that have mounted the socket of an earlier daemon. A mount holds
 * the file and not its name, and each daemon makes a new file. Stateless.
 *
 * <p>A socket that another process keeps open would need no new mounts. But its clients would hang while no daemon
 * runs, and containers that started with another file would stay cut off.
 */
public final class SocketMounts {
    private static final System.Logger LOG = System.getLogger(SocketMounts.class.getName());

    /** The source of another mount may be on a file server that does not answer. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private SocketMounts() {}

    /** Returns when all containers are done. One that fails is named in the log. */
    public static void renew(Containers containers, Path socket) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var container : containers.all()) {
                // A container that is created but not started has its mounts too.
                int pid = container.runtime().map(ContainerSummary::pid).orElse(0);
                for (var mount : container.mounts()) {
                    if (pid != 0 && mount.getType() == Mount.Type.BIND) {
                        threads.execute(() -> renew(container.name(), pid, mount, socket));
                    }
                }
            }
        } catch (RuntimeFailure e) {
            LOG.log(System.Logger.Level.WARNING, "restart the containers that mount the socket: {0}", e.getMessage());
        }
    }

    private static void renew(String name, int pid, Mount mount, Path socket) {
        try {
            boolean stale = BlockingCalls.call("socket-" + pid, TIMEOUT, () -> isStale(pid, mount, socket), _ -> {})
                    .orElse(false);
            if (stale && !Rebind.replace(pid, socket, mount.getTarget(), mount.getReadOnly(), TIMEOUT)) {
                warn(name, "its file system does not respond");
            }
        } catch (MountFailure e) {
            if (Files.exists(Path.of("/proc/" + pid + "/root"))) {
                warn(name, String.valueOf(e.getMessage()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean isStale(int pid, Mount mount, Path socket) {
        if (!isSame(Path.of(mount.getSource()), socket)) {
            return false;
        }
        try (var seen = HeldPath.inRoot(Path.of("/proc/" + pid + "/root"), mount.getTarget())
                .orElse(null)) {
            return seen == null || !isSame(seen.path(), socket);
        }
    }

    private static boolean isSame(Path file, Path socket) {
        try {
            return Files.isSameFile(file, socket);
        } catch (IOException missing) {
            return false;
        }
    }

    private static void warn(String name, String reason) {
        LOG.log(
                System.Logger.Level.WARNING,
                "container {0} cannot reach the socket until you restart it: {1}",
                name,
                reason);
    }
}

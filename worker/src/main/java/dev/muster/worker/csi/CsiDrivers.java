package dev.muster.worker.csi;

import dev.muster.api.CsiDriver;
import dev.muster.api.label.CsiLabel;
import dev.muster.host.AtomicFiles;
import dev.muster.host.FileTrees;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The CSI drivers among this node's tasks. Each has {@code ROOT/TASK/label}, and the directory {@code ROOT/TASK/s}, which
 * its container has at the place of its socket. Thread-safe.
 */
final class CsiDrivers {
    private static final Logger LOG = System.getLogger(CsiDrivers.class.getName());

    private final Path root;

    /** Those that answer, by task. */
    private final Map<String, Running> running = new ConcurrentHashMap<>();

    private final Set<String> probing = ConcurrentHashMap.newKeySet();
    private final Map<String, String> lastFailures = new ConcurrentHashMap<>();

    private record Running(CsiDriver described, Path socket) {}

    CsiDrivers(Path root) {
        this.root = root;
    }

    /** Returns the directory for the socket. */
    Path register(String taskId, String label) throws IOException {
        AtomicFiles.createDirectories(root);
        var sockets = Files.createDirectories(root.resolve(taskId).resolve("s"));
        Files.writeString(sockets.resolveSibling("label"), label);
        return sockets;
    }

    void remove(String taskId) throws IOException {
        FileTrees.delete(root.resolve(taskId));
        running.remove(taskId);
        lastFailures.remove(taskId);
    }

    /** Begins to look which drivers answer, each on a thread of its own. */
    void probe() {
        var tasks = new TreeSet<>(running.keySet());
        tasks.addAll(CsiMounts.names(root));
        for (var taskId : tasks) {
            if (probing.add(taskId)) {
                Thread.ofVirtual().name("csi-probe").start(() -> probe(taskId));
            }
        }
    }

    private void probe(String taskId) {
        try (var connection = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            var label = CsiLabel.parse(Files.readString(root.resolve(taskId).resolve("label")))
                    .orElseThrow(() -> new IOException("its label is being written"));
            var socket =
                    root.resolve(taskId).resolve("s").resolve(label.socket().getFileName());
            connection.connect(UnixDomainSocketAddress.of(socket));
            if (!running.containsKey(taskId)) {
                try (var client = new CsiClient(label.name(), socket)) {
                    running.put(taskId, new Running(client.describe(label.controller()), socket));
                }
            }
        } catch (IOException _) {
            running.remove(taskId);
        } catch (CsiFailure e) {
            var message = String.valueOf(e.getMessage());
            if (!message.equals(lastFailures.put(taskId, message))) {
                LOG.log(Level.WARNING, "task {0}: {1}", taskId, message);
            }
        } finally {
            probing.remove(taskId);
        }
    }

    /** For each name, the driver that mounts comes first. */
    private Stream<Running> sorted() {
        return new TreeMap<>(running)
                .values().stream()
                        .sorted(Comparator.comparing(one -> one.described().getController()));
    }

    List<CsiDriver> describe() {
        return sorted().map(Running::described).distinct().toList();
    }

    CsiClient connect(String name, boolean controller) {
        return sorted().filter(one -> one.described().getName().equals(name))
                .filter(one -> controller
                        ? one.described().getController()
                        : !one.described().getNodeId().isEmpty())
                .findFirst()
                .map(one -> new CsiClient(name, one.socket()))
                .orElseThrow(() -> new CsiFailure("driver " + name + " is not running on this node", true));
    }
}

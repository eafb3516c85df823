package dev.muster.node.api;

import dev.muster.host.AtomicFiles;
import dev.muster.manager.dashboard.view.Freshness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Facts about the dashboard that this host needs before it has loaded the cluster state: a small file in the data
 * directory. An empty file means only that the port was opened.
 *
 * @param cluster the cluster in which the port was opened; empty if not recorded
 * @param address HOST:PORT where the dashboard was last served
 * @param others where the other managers served it at that time
 */
record DashboardStateFile(String cluster, String address, List<Freshness.Peer> others) {
    private static final String SEPARATOR = "\t";

    DashboardStateFile {
        others = List.copyOf(others);
    }

    /** Empty if the dashboard was never served here. */
    static Optional<DashboardStateFile> load(Path file) {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            List<String[]> lines = Files.readAllLines(file).stream()
                    .map(line -> line.split(SEPARATOR, -1))
                    .filter(parts -> parts.length == 2)
                    .toList();
            String[] own = lines.isEmpty() ? new String[] {"", ""} : lines.getFirst();
            return Optional.of(new DashboardStateFile(
                    own[0],
                    own[1],
                    lines.stream()
                            .skip(1)
                            .map(parts -> new Freshness.Peer(parts[0], parts[1]))
                            .toList()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    void save(Path file) {
        List<String> lines = Stream.concat(
                        Stream.of(cluster + SEPARATOR + address),
                        others.stream().map(other -> other.name() + SEPARATOR + other.address()))
                .toList();
        try {
            AtomicFiles.replace(file, (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    /** Whether the port was opened in this cluster. */
    boolean isOf(String clusterId) {
        return cluster.isEmpty() || cluster.equals(clusterId);
    }
}

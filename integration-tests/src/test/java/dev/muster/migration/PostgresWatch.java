package dev.muster.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.TestCluster;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Looks ten times a second for PostgreSQL in both clusters at once. It asks neither of them: a process's cgroup tells whose it is.
 * Closing it fails if it has found that, or has not found each cluster alone.
 */
final class PostgresWatch implements AutoCloseable {
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Set<String> seen = ConcurrentHashMap.newKeySet();
    private final String cgroups;
    private final Future<?> looks;

    PostgresWatch(TestCluster cluster) {
        cgroups = "(?s).*/" + cluster.variable("MUSTER_NODE_1_CGROUP").replaceFirst("1$", "") + "\\d+/";
        looks = timer.scheduleWithFixedDelay(this::look, 0, 100, TimeUnit.MILLISECONDS);
    }

    private void look() {
        List<String> processes = Stream.of(new File("/proc").list())
                .filter(pid ->
                        Character.isDigit(pid.charAt(0)) && read(pid, "comm").equals("postgres\n"))
                .toList();
        // The swarm's are looked for twice: the first ones may have ended before Muster's began.
        List<String> inSwarm = below("dockerd", processes);
        List<String> inMuster = below("containers", processes);
        if (!inMuster.isEmpty()) {
            seen.add(
                    below("dockerd", inSwarm).isEmpty()
                            ? "Muster"
                            : "both, at " + Instant.now().truncatedTo(ChronoUnit.SECONDS));
        } else if (!inSwarm.isEmpty()) {
            seen.add("the swarm");
        }
    }

    private List<String> below(String parent, List<String> processes) {
        return processes.stream()
                .filter(pid -> read(pid, "cgroup").matches(cgroups + parent + "/.*")
                        && !read(pid, "cmdline").isEmpty())
                .toList();
    }

    /** Empty if the process has ended. */
    private static String read(String pid, String file) {
        try {
            return Files.readString(Path.of("/proc", pid, file), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }

    @Override
    public void close() {
        assertThat(looks).as("the watch").isNotDone();
        timer.close();
        assertThat(seen).as("where PostgreSQL ran").containsExactlyInAnyOrder("the swarm", "Muster");
    }
}

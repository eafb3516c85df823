package dev.muster.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The test's containers, as the kernel shows them: the managers' word does not count, and a host that is cut off is seen too.
 * Each adds its task's id to a log twice a second, and ignores the request to stop, so that a successor which does not wait
 * writes between its lines. Thread-safe.
 */
final class Writers implements AutoCloseable {
    private static final String BUILD = """
        cd $folder
        echo 'while :; do echo $TASK >>$LOG; sleep 0.5; done' >write
        for version in 1 2; do
            echo $version >version
            image=$(buildah from -q docker.io/library/busybox:1.36)
            buildah copy -q $image write /write
            buildah copy -q $image version /data/version
            buildah config --cmd 'sh /write' $image
            push="buildah commit -q --authfile $DOCKER_CONFIG/config.json $image docker://myregistry.com/library"
            $push/writer:$version
            buildah config --volume /data $image
            $push/writer-with-volume:$version
        done
        """;

    /** @param pid as this machine counts */
    record Writer(String service, String task, int host, long pid, String logFile) {
        Path root() {
            return Path.of("/proc/" + pid + "/root");
        }

        /** Who has written, line by line. */
        List<String> log() {
            return read(Path.of(root() + logFile)).lines().toList();
        }

        /** That of the image whose file is in {@code /data}. */
        String version() {
            return read(root().resolve("data/version")).strip();
        }

        @Override
        public String toString() {
            return task + " on node-" + host;
        }
    }

    private final Pattern ofHost;
    private final Map<String, Integer> mostAtOnce = new ConcurrentHashMap<>();
    private final ScheduledExecutorService counter = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> counting;

    Writers(TestCluster cluster) {
        cluster.on(1, "env", "folder=" + cluster.dir(), "sh", "-ec", BUILD).ok();
        ofHost = Pattern.compile("/" + cluster.variable("MUSTER_NODE_1_CGROUP").replaceFirst("1$", "") + "(\\d)/");
        counting = counter.scheduleWithFixedDelay(this::all, 0, 500, TimeUnit.MILLISECONDS);
    }

    /** By service. */
    synchronized Map<String, List<Writer>> all() {
        var found = ProcessHandle.allProcesses().flatMap(process -> writer(process.pid()).stream()).toList().stream()
                // One that has ended during the search may not have run beside one that was found later.
                .filter(writer -> Files.exists(writer.root()))
                .collect(Collectors.groupingBy(Writer::service));
        found.forEach((service, its) -> mostAtOnce.merge(service, its.size(), Math::max));
        return found;
    }

    private Optional<Writer> writer(long pid) {
        var process = Path.of("/proc/" + pid);
        if (!read(process.resolve("comm")).equals("sh\n")) {
            return Optional.empty();
        }
        var host = ofHost.matcher(read(process.resolve("cgroup")));
        if (!host.find()) {
            return Optional.empty();
        }
        var variables = Stream.of(read(process.resolve("environ")).split("\0", -1))
                .map(pair -> pair.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, _) -> first));
        // A shell's child looks like the shell for a moment, but is not process 1.
        return Optional.ofNullable(variables.get("TASK"))
                .filter(_ -> read(process.resolve("status")).lines().anyMatch(line -> line.matches("NSpid:.*\\s1")))
                .map(task -> new Writer(
                        variables.getOrDefault("SERVICE", ""),
                        task,
                        Integer.parseInt(host.group(1)),
                        pid,
                        variables.getOrDefault("LOG", "")));
    }

    /** Empty if the process has ended. */
    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), UTF_8);
        } catch (IOException _) {
            return "";
        }
    }

    synchronized void countAnew() {
        mostAtOnce.clear();
    }

    /** The largest number of the service's containers that have run together since {@link #countAnew}. */
    int mostAtOnce(String service) {
        if (counting.isDone()) {
            throw new AssertionError("the writers are no longer counted", counting.exceptionNow());
        }
        return mostAtOnce.getOrDefault(service, 0);
    }

    @Override
    public void close() {
        counter.close();
    }
}

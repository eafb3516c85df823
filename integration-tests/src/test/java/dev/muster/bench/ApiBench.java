package dev.muster.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.UnixHttp;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * Measures the latency of the Docker API in a cluster with many objects: lists, and events that many clients follow. No
 * node runs the tasks, so that no container disturbs the figures.
 */
final class ApiBench {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PREFIX = "bench-api-";
    private static final String IMAGE = "busybox:1.36@sha256:" + "0".repeat(64);
    private static final int WRITERS = 8;

    /** Requests per list. */
    private static final int LISTS = 40;

    /** The first requests and changes warm the server and this client up, and do not count. */
    private static final int WARM_UP = 10;

    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration FILL_LIMIT = Duration.ofMinutes(30);

    private final String name;
    private final Path socket;
    private final UnixHttp http;
    private final LongSupplier nanoClock;
    private final PrintStream out;

    /** @param name of the cluster, part of the figures' names */
    ApiBench(String name, Path socket, LongSupplier nanoClock, PrintStream out) {
        this.name = name;
        this.socket = socket;
        this.http = new UnixHttp(socket);
        this.nanoClock = nanoClock;
        this.out = out;
    }

    /** Creates this many services, which share the tasks. Returns once all tasks exist. */
    void fill(int services, int tasks) throws IOException, InterruptedException {
        inParallel(services, number -> create(number, tasks / services));
        int expected = tasks / services * services;
        Eventually.every(PAUSE)
                .atMost(FILL_LIMIT)
                .alias(name + " has " + expected + " tasks")
                .until(() -> size("/tasks"), size -> size >= expected);
    }

    void clear(int services) throws InterruptedException {
        inParallel(services, number -> http.call("DELETE", "/services/" + PREFIX + number, "text/plain", new byte[0]));
    }

    private void create(int number, int replicas) throws IOException {
        ObjectNode spec = JSON.createObjectNode().put("Name", PREFIX + number);
        spec.putObject("Labels").put("com.docker.stack.namespace", "bench").put("tier", "front");
        ObjectNode task = spec.putObject("TaskTemplate");
        task.putObject("ContainerSpec").put("Image", IMAGE).putArray("Env").add("COLOUR=red");
        task.putObject("Placement").putArray("Constraints").add("node.labels.bench==nowhere");
        spec.putObject("Mode").putObject("Replicated").put("Replicas", replicas);
        http.call("POST", "/services/create", "application/json", JSON.writeValueAsBytes(spec));
    }

    private interface Step {
        void take(int number) throws IOException;
    }

    private static void inParallel(int number, Step step) throws InterruptedException {
        var next = new AtomicInteger();
        List<Thread> writers = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
            writers.add(Thread.ofPlatform().start(() -> {
                for (int each = next.getAndIncrement(); each < number; each = next.getAndIncrement()) {
                    try {
                        step.take(each);
                    } catch (IOException failure) {
                        throw new UncheckedIOException(failure);
                    }
                }
            }));
        }
        for (Thread writer : writers) {
            writer.join();
        }
    }

    private int size(String path) throws IOException {
        JsonNode list = JSON.readTree(http.call("GET", path, "text/plain", new byte[0]));
        return list.size();
    }

    /** Prints how long 1,000 objects of each list take. */
    void lists() throws IOException {
        for (String kind : List.of("services", "tasks")) {
            String path = "/" + kind + (kind.equals("services") ? "?status=true" : "");
            int size = size(path);
            List<Double> times = new ArrayList<>();
            for (int i = 0; i < LISTS; i++) {
                long begin = nanoClock.getAsLong();
                http.call("GET", path, "text/plain", new byte[0]);
                if (i >= WARM_UP) {
                    times.add((nanoClock.getAsLong() - begin) / 1e6 * 1000 / size);
                }
            }
            print(kind, times, "for 1,000 objects, of lists of " + size);
        }
    }

    /** Prints how long a change takes to reach this many listeners. */
    void events(int listeners, int changes) throws IOException, InterruptedException {
        try (var audience = new Audience(socket, listeners, PREFIX, nanoClock)) {
            List<Double> times = new ArrayList<>();
            for (int i = 0; i < WARM_UP + changes; i++) {
                ObjectNode config = JSON.createObjectNode().put("Name", PREFIX + i);
                config.put("Data", "eA==").putObject("Labels");
                long begin = nanoClock.getAsLong();
                http.call("POST", "/configs/create", "application/json", JSON.writeValueAsBytes(config));
                for (long heard : audience.heard(PREFIX + i)) {
                    if (i >= WARM_UP) {
                        times.add((heard - begin) / 1e6);
                    }
                }
            }
            print("events", times, "from a change to each of " + listeners + " clients");
        } finally {
            for (int i = 0; i < WARM_UP + changes; i++) {
                http.call("DELETE", "/configs/" + PREFIX + i, "text/plain", new byte[0]);
            }
        }
    }

    private void print(String what, List<Double> times, String context) {
        List<Double> sorted = times.stream().sorted().toList();
        for (int percent : List.of(50, 99)) {
            double time = sorted.get((sorted.size() - 1) * percent / 100);
            out.printf(Locale.ROOT, "api.%s.%s.p%d\t%.1f\tms\t%s%n", name, what, percent, time, context);
        }
    }
}

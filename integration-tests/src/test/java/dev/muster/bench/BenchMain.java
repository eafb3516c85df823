package dev.muster.bench;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.UnixHttp;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Entry point of the benchmarks: {@code BenchMain start SOCKET=IMAGE CONTAINERD ROUNDS [OTHER-SOCKET=IMAGE]…}, where
 * the first endpoint is Muster's, its containerd gives the baseline, and further ones speak the Docker API; and
 * {@code BenchMain stall RUN SOCKET…} with sockets of managers;
 * {@code BenchMain catch-up MIB LEADER-SOCKET LEADER-ADDRESS SOCKET}, where the last socket is of a daemon that is in
 * no swarm; and {@code BenchMain api fill|measure|clear SERVICES TASKS NAME=SOCKET…}.
 */
public final class BenchMain {
    private BenchMain() {}

    public static void main(String[] args) throws Exception {
        if (args.length >= 3 && args[0].equals("stall")) {
            new StallBench(System::nanoTime, System.out, args[1])
                    .run(Arrays.stream(args).skip(2).map(Path::of).toList(), System.in);
            return;
        }
        if (args.length == 5 && args[0].equals("catch-up")) {
            new CatchUpBench(System::nanoTime, System.out, Path.of(args[2]), Path.of(args[4]))
                    .run(Integer.parseInt(args[1]), args[3]);
            return;
        }
        if (args.length >= 5 && args[0].equals("api")) {
            api(
                    args[1],
                    Integer.parseInt(args[2]),
                    Integer.parseInt(args[3]),
                    Arrays.asList(args).subList(4, args.length));
            return;
        }
        if (args.length < 4 || !args[0].equals("start")) {
            System.err.println("usage: BenchMain start SOCKET=IMAGE CONTAINERD ROUNDS [OTHER-SOCKET=IMAGE]...");
            System.err.println("       BenchMain stall RUN SOCKET...");
            System.err.println("       BenchMain catch-up MIB LEADER-SOCKET LEADER-ADDRESS SOCKET");
            System.err.println("       BenchMain api fill|measure|clear SERVICES TASKS NAME=SOCKET...");
            System.exit(2);
        }
        int rounds = Integer.parseInt(args[3]);
        List<Endpoint> endpoints = new ArrayList<>();
        String[] own = args[1].split("=", 2);
        endpoints.add(new MusterEndpoint("muster", new UnixHttp(Path.of(own[0])), own[1]));
        for (int i = 4; i < args.length; i++) {
            String[] other = args[i].split("=", 2);
            endpoints.add(new DockerEndpoint(
                    "docker" + (args.length > 5 ? i - 3 : ""),
                    new UnixHttp(Path.of(other[0])),
                    other.length > 1 ? other[1] : own[1]));
        }
        compare(endpoints, Path.of(args[2]), rounds);
    }

    /** In steps of their own, so that the command line can be measured between them. */
    private static void api(String step, int services, int tasks, List<String> clusters) throws Exception {
        for (String cluster : clusters) {
            String[] parts = cluster.split("=", 2);
            var bench = new ApiBench(parts[0], Path.of(parts[1]), System::nanoTime, System.out);
            switch (step) {
                case "fill" -> bench.fill(services, tasks);
                case "measure" -> {
                    bench.lists();
                    bench.events(100, 300);
                }
                case "clear" -> bench.clear(services);
                default -> throw new IllegalArgumentException(step);
            }
        }
    }

    /** The baseline copies a container of a service that runs on every node, so that the named containerd has one. */
    private static void compare(List<Endpoint> endpoints, Path containerd, int rounds) throws Exception {
        Endpoint muster = endpoints.getFirst();
        int nodes = 6;
        muster.create("model", nodes);
        var wait = Eventually.every(Duration.ofMillis(20)).forever();
        wait.until(() -> muster.running("model", "1").size() >= nodes);
        try (var baseline = new ContainerdBaseline("model", containerd, System::nanoTime)) {
            new StartBench(InstantSource.system(), System::nanoTime, System.out).run(baseline, endpoints, rounds);
        } finally {
            muster.remove("model");
            wait.until(() -> muster.alive("model") == 0);
        }
    }
}

package dev.muster.manager.dashboard;

import dev.muster.api.Config;
import dev.muster.api.Volume;
import dev.muster.http.HttpCaller;
import dev.muster.http.Router;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.dashboard.view.Contacts;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.faults.Quiet;
import dev.muster.manager.simulation.scale.Figure;
import dev.muster.manager.simulation.scale.FilledCluster;
import dev.muster.manager.simulation.scale.LargeCluster;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateBuilder;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/** For {@code deploy/bench.sh}: processor time and bytes of each view, in clusters of three sizes. Arguments: nodes and tasks of the largest. */
public final class DashboardMain {
    private static final List<String> PAGES = List.of(
            "/",
            "/services",
            "/services/s0",
            "/services/s0/tasks",
            "/services/s0/logs",
            "/services/s0/releases",
            "/services/s0/settings",
            "/create",
            "/tasks/ID",
            "/nodes",
            "/nodes/n0",
            "/stacks",
            "/stacks/stack0",
            "/stacks/stack0/deploy",
            "/routes",
            "/networks",
            "/networks/net0",
            "/volumes",
            "/volumes/data",
            "/volumes/data/settings",
            "/secrets",
            "/configs",
            "/configs/app.conf",
            "/images",
            "/audit",
            "/deploy",
            "/search?q=s1",
            "/registries",
            "/health",
            "/settings",
            "/logs",
            "/users",
            "/account");
    /** The real loops would take minutes to place more tasks. */
    private static final int MAX_PLACED = 100_000;

    private static final int WARM_UPS = 30;
    private static final int ROUNDS = 21;
    private static final int OPERATORS = 20;
    private static final int OPERATORS_SECONDS = 60;
    private static final double NANOS_PER_MILLI = 1e6;

    private DashboardMain() {}

    public static void main(String[] arguments) throws IOException {
        try (var _ = Quiet.begin()) {
            int nodes = Integer.parseInt(arguments[0]);
            int tasks = Integer.parseInt(arguments[1]);
            for (int[] size : new int[][] {{3, 60}, {100, 2000}, {nodes, tasks}}) {
                System.err.println("    " + size[0] + " nodes, " + size[1] + " tasks");
                measure(
                        completed(
                                size[1] > MAX_PLACED
                                        ? FilledCluster.of(size[0], size[1])
                                        : LargeCluster.of(size[0], size[1])),
                        size[0]);
            }
        }
    }

    private static void print(String name, double value, String unit, String context) {
        System.out.println(
                Figure.cost("dashboard." + name, value, unit, context).line());
    }

    /** 20 people look at the overview, each asks every two seconds, and the clock goes on meanwhile. */
    private static void operators(Router router, AtomicReference<Instant> now, int nodes) throws IOException {
        var threads = ManagementFactory.getThreadMXBean();
        long start = threads.getCurrentThreadCpuTime();
        for (int request = 0; request < OPERATORS * OPERATORS_SECONDS / 2; request++) {
            now.set(now.get().plusMillis(2000 / OPERATORS));
            router.handle(new AskedExchange("GET", "/view/", Map.of(), ""));
        }
        double seconds = (threads.getCurrentThreadCpuTime() - start) / (NANOS_PER_MILLI * 1000);
        print(
                "operators",
                100 * seconds / OPERATORS_SECONDS,
                "%",
                nodes + " nodes, " + OPERATORS + " people, of a processor");
    }

    /** With the objects that have pages of their own, and that the large clusters lack. */
    private static ClusterState completed(ClusterState state) {
        var config = Config.newBuilder().setId("config");
        config.getSpecBuilder().getAnnotationsBuilder().setName("app.conf");
        return new ClusterStateBuilder(state)
                .put(config.build())
                .put(Volume.newBuilder()
                        .setId("data")
                        .setName("data")
                        .setHome("n0")
                        .setHomeName("n0")
                        .build())
                .build();
    }

    private static void measure(ClusterState state, int nodes) throws IOException {
        var now = new AtomicReference<>(Simulation.START);
        var context = new DashboardContext(
                TestPages.views(() -> state, now::get),
                Map::of,
                () -> {
                    throw new IllegalStateException("nothing is changed here");
                },
                "n0",
                () -> Contacts.withLeader("n0"),
                now::get);
        var router = new Pages(new PageCache(context), context).addTo(new Router(new Gate(_ -> HttpCaller.ROOT)));
        var threads = ManagementFactory.getThreadMXBean();
        String task = state.tasks().firstKey();
        long before = threads.getCurrentThreadCpuTime();
        router.handle(new AskedExchange("GET", "/view/", Map.of(), ""));
        print(
                "first",
                (threads.getCurrentThreadCpuTime() - before) / NANOS_PER_MILLI,
                "ms",
                nodes + " nodes, the overview, which reads all tasks the first time");
        for (String page : PAGES) {
            String address = (page.startsWith("/search") ? "" : "/view") + page.replace("ID", task);
            long[] nanos = new long[ROUNDS];
            int bytes = 0;
            for (int i = -WARM_UPS; i < ROUNDS; i++) {
                now.set(now.get().plusSeconds(2));
                var exchange = new AskedExchange("GET", address, Map.of(), "");
                long start = threads.getCurrentThreadCpuTime();
                router.handle(exchange);
                if (exchange.status() != 200) {
                    throw new IllegalStateException(page + " answers " + exchange.status());
                }
                if (i >= 0) {
                    nanos[i] = threads.getCurrentThreadCpuTime() - start;
                    bytes = exchange.answer().getBytes(StandardCharsets.UTF_8).length;
                }
            }
            Arrays.sort(nanos);
            print(
                    page.equals("/")
                            ? "overview"
                            : page.substring(1).replaceFirst("\\?.*", "").replace('/', '.'),
                    nanos[ROUNDS / 2] / NANOS_PER_MILLI,
                    "ms",
                    nodes + " nodes, " + (bytes + 500) / 1000 + " KB");
        }
        operators(router, now, nodes);
    }
}

package dev.muster.docker.cluster;

import dev.muster.docker.request.DockerRequest;
import dev.muster.http.HttpCaller;
import dev.muster.http.Router;
import dev.muster.manager.control.TestControl;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.monitoring.metrics.ClusterMetrics;
import dev.muster.manager.monitoring.metrics.ServiceMetrics;
import dev.muster.manager.monitoring.metrics.SwarmMetrics;
import dev.muster.manager.security.trust.ExternalAuthority;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.scale.FilledCluster;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.manager.state.Touched;
import dev.muster.metrics.Families;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/** For {@code deploy/bench.sh}: the processor time of API requests in a large cluster. Arguments: nodes, tasks. */
public final class LargeApiMain {
    private static final int ROUNDS = 21;

    /** After this much processor time, a request is not repeated. */
    private static final long MAX_NANOS = 2_000_000_000L;

    private static final String SERVICE = """
        {"Name": "new-NUMBER", "TaskTemplate": {"ContainerSpec": {"Image": "busybox:1.36"}}}""";

    private static final String WITH_PORT_AND_VOLUME = """
        {"Name": "new-NUMBER", "EndpointSpec": {"Ports": [{"TargetPort": 80, "PublishedPort": NUMBER, "PublishMode": "host"}]},
         "TaskTemplate": {"Placement": {"Constraints": ["node.labels.zone==z4"]},
          "ContainerSpec": {"Image": "busybox:1.36", "Mounts": [{"Type": "volume", "Source": "new-NUMBER", "Target": "/data"}]}}}""";

    private interface Request {
        /** Returns the size of the answer. */
        long make() throws IOException;
    }

    private LargeApiMain() {}

    public static void main(String[] arguments) throws IOException {
        var state = FilledCluster.of(Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]));
        var root = router(state, HttpCaller.ROOT);
        String task = state.tasks().lastKey();
        String[][] requests = {
            {"service-inspect", "/services/s7"},
            {"service-ps", tasks("service", "s7")},
            {"node-inspect", "/nodes/N7"},
            {"node-ps", tasks("node", "n7")},
            {"node-ls", "/nodes"},
            {"task-inspect", "/tasks/" + task.substring(0, 12)},
            {"tasks-by-id", tasks("id", task.substring(0, 12))},
            {"tasks-by-name", tasks("name", "s7.")},
            {"tasks-by-desired-state", tasks("desired-state", "shutdown")},
            {"stack-ps", tasks("label", "com.docker.stack.namespace=stack7")},
            {"stack-services", "/services?status=true&" + filter("label", "com.docker.stack.namespace=stack7")},
            {"network-inspect", "/networks/net7?verbose=true"},
            {"network-ls", "/networks"},
            {"service-ls", "/services?status=true"},
            {"all-tasks", "/tasks"}
        };
        for (String[] request : requests) {
            measure(request[0], () -> get(root, request[1]));
        }
        var numbers = new AtomicInteger(10_000);
        measure("service-create", () -> create(root, numbers.incrementAndGet(), SERVICE));
        measure(
                "service-create-with-a-port-and-a-volume",
                () -> create(root, numbers.incrementAndGet(), WITH_PORT_AND_VOLUME));
        var viewer = router(state, new HttpCaller("viewer", UserRole.VIEWER, ""));
        measure("service-ls-of-a-viewer", () -> get(viewer, "/services?status=true"));
        measure(
                "events-after-a-snapshot",
                () -> ClusterEvents.between(state, state, Touched.EVERYTHING, Simulation.START)
                        .size());
        var services = new ServiceMetrics();
        measure("metrics", () -> {
            var families = new Families();
            SwarmMetrics.add(Optional.of(state), families);
            ClusterMetrics.add(state, families);
            services.add(state, families);
            return 0;
        });
    }

    private static String tasks(String key, String value) {
        return "/tasks?" + filter(key, value);
    }

    private static String filter(String key, String value) {
        return "filters=" + URLEncoder.encode("{\"" + key + "\":{\"" + value + "\":true}}", StandardCharsets.UTF_8);
    }

    private static long get(Router router, String target) throws IOException {
        return answer(router, new AskedExchange("GET", target, Map.of(), ""), 200);
    }

    private static long create(Router router, int number, String spec) throws IOException {
        var headers = Map.of("Content-Type", "application/json");
        return answer(
                router,
                new AskedExchange("POST", "/services/create", headers, spec.replace("NUMBER", "" + number)),
                201);
    }

    private static long answer(Router router, AskedExchange asked, int status) throws IOException {
        var exchange = asked.onlyCounting();
        router.handle(exchange.at(exchange.path(), Map.of(DockerRequest.API_VERSION, "1.51")));
        if (exchange.status() != status) {
            throw new IllegalStateException(exchange.path() + " answers " + exchange.status());
        }
        return exchange.answeredBytes();
    }

    private static void measure(String name, Request request) throws IOException {
        var threads = ManagementFactory.getThreadMXBean();
        long[] nanos = new long[ROUNDS];
        long bytes = 0;
        int rounds = 0;
        for (; rounds < ROUNDS && Arrays.stream(nanos).sum() < MAX_NANOS; rounds++) {
            long start = threads.getCurrentThreadCpuTime();
            bytes = request.make();
            nanos[rounds] = threads.getCurrentThreadCpuTime() - start;
        }
        Arrays.sort(nanos, 0, rounds);
        System.out.printf(
                Locale.ROOT,
                "large-api.%s\t%.1f\tms\tmedian of %d, longest %.0f ms; %d KB%n",
                name,
                nanos[(rounds - 1) / 2] / 1e6,
                rounds,
                nanos[rounds - 1] / 1e6,
                (bytes + 500) / 1000);
    }

    private static Router router(ClusterState state, HttpCaller caller) {
        var log = new LocalLog(new ClusterStates(state));
        var control = TestControl.of(
                log,
                log.states(),
                (_, _) -> new ImageResolver.Unresolved(""),
                (_, _, _) -> {},
                _ -> {
                    throw new IllegalStateException("nothing is run here");
                },
                ExternalAuthority.NONE,
                () -> Simulation.START,
                new Random(7),
                new SecureRandom());
        var router = new Router(new Gate(_ -> caller));
        new ClusterRoutes(() -> control, NodeNetworks.NONE, () -> Simulation.START).addTo(router);
        return router;
    }
}

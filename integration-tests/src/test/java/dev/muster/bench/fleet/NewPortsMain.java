package dev.muster.bench.fleet;

import dev.muster.api.Availability;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.UnixHttp;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/**
 * Joins simulated nodes to a cluster, then publishes ports one at a time: {@code NewPortsMain NODES SOCKET MANAGER-ADDRESS}, with the
 * join token in {@code TOKEN}. Prints for each port the milliseconds from the request until the last of these nodes has it.
 */
public final class NewPortsMain {
    private static final int PORTS = 100;
    private static final int FIRST_PORT = 21_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(1);

    private NewPortsMain() {}

    public static void main(String[] args) throws IOException {
        int count = Integer.parseInt(args[0]);
        var api = new UnixHttp(Path.of(args[1]));
        var model = FleetBench.managerNodes(api).getFirst();
        var ingress = model.getAttachments(0).getNetworkId();
        try (var fleet = new Fleet(List.of(args[2]), InstantSource.system(), System::nanoTime)) {
            fleet.join(count, count, System.getenv("TOKEN"), Availability.AVAILABILITY_PAUSE, model.getDescription());
            // The first one waits until all nodes have their place in the ingress network.
            publish(api, FIRST_PORT, ingress, fleet);
            for (int i = 1; i <= PORTS; i++) {
                System.out.println(publish(api, FIRST_PORT + i, ingress, fleet).toMillis());
            }
        }
    }

    private static Duration publish(UnixHttp api, int port, String ingress, Fleet fleet) throws IOException {
        var request =
                CreateServiceRequest.newBuilder().setSpec(Workload.publish(Workload.service("bench-" + port, 0), port));
        long begin = System.nanoTime();
        var id = api.call(ControlCalls.createService(), request.build())
                .getService()
                .getId();
        Eventually.every(POLL)
                .atMost(TIMEOUT)
                .alias("port " + port + " reaches all simulated nodes")
                .until(() -> fleet.ask(nodes -> nodes.stream().allMatch(node -> node.tables.has(ingress, id))));
        var took = Duration.ofNanos(System.nanoTime() - begin);
        api.call(
                ControlCalls.removeService(),
                RemoveServiceRequest.newBuilder().setId(id).build());
        return took;
    }
}

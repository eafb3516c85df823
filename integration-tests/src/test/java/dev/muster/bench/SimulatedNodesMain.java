package dev.muster.bench;

import dev.muster.api.Availability;
import dev.muster.cluster.UnixHttp;
import dev.muster.pki.Enrollment;
import dev.muster.pki.ManagerChannel;
import dev.muster.pki.TlsContexts;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Joins simulated nodes to a cluster, then publishes ports one at a time: {@code SimulatedNodesMain NODES SOCKET MANAGER-ADDRESS}, with the
 * join token in {@code TOKEN}. Prints for each port the milliseconds from the request until the last of these nodes has it.
 */
public final class SimulatedNodesMain {
    private static final int PORTS = 100;
    private static final int FIRST_PORT = 21_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(1);

    private SimulatedNodesMain() {}

    public static void main(String[] args) throws IOException {
        var api = new UnixHttp(Path.of(args[1]));
        var loops = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
        var enrollment = new Enrollment(new SecureRandom(), InstantSource.system(), System::nanoTime);
        var nodes = new ArrayList<SimulatedNode>();
        try {
            for (int i = 1; i <= Integer.parseInt(args[0]); i++) {
                var identity = enrollment.enroll(
                        List.of(args[2]), System.getenv("TOKEN"), Availability.AVAILABILITY_PAUSE, TIMEOUT);
                var channel =
                        ManagerChannel.open(args[2], new TlsContexts(identity, InstantSource.system()).client(), loops);
                nodes.add(SimulatedNode.connect(channel, "simulated-" + i));
            }
            // The first one waits until all nodes have their place in the ingress network.
            publish(api, FIRST_PORT, nodes);
            for (int i = 1; i <= PORTS; i++) {
                System.out.println(publish(api, FIRST_PORT + i, nodes).toMillis());
            }
        } finally {
            nodes.forEach(SimulatedNode::close);
            var _ = loops.shutdownGracefully();
        }
    }

    private static Duration publish(UnixHttp api, int port, List<SimulatedNode> nodes) throws IOException {
        var name = "bench-" + port;
        var spec = """
            {"Name": "%s", "Mode": {"Replicated": {"Replicas": 0}}, "TaskTemplate": {"ContainerSpec": {"Image": "busybox:1.36"}},
             "EndpointSpec": {"Ports": [{"PublishedPort": %d, "TargetPort": 80}]}}
            """.formatted(name, port);
        long begin = System.nanoTime();
        api.call("POST", "/services/create", "application/json", spec.getBytes(StandardCharsets.UTF_8));
        while (!nodes.stream().allMatch(node -> node.hasHeardOf(name))) {
            if (System.nanoTime() - begin > TIMEOUT.toNanos()) {
                throw new IOException("port " + port + " does not reach all simulated nodes");
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        var took = Duration.ofNanos(System.nanoTime() - begin);
        api.call("DELETE", "/services/" + name, "text/plain", new byte[0]);
        return took;
    }
}

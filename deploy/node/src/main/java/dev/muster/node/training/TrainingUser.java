package dev.muster.node.training;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.dial.SocketHttp;
import dev.muster.docker.cluster.ClusterRoutes;
import dev.muster.docker.cluster.NodeNetworks;
import dev.muster.docker.request.VersionNegotiation;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpServer;
import dev.muster.http.Router;
import dev.muster.manager.assembly.ManagerNode;
import dev.muster.manager.control.gate.ControlRoutes;
import dev.muster.manager.control.gate.Gate;
import dev.muster.node.host.BuildFacts;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Uses a manager's Docker API. It listens on a socket in a private directory, because every caller is an admin. */
final class TrainingUser {
    private static final List<String> LISTS =
            List.of("/services?status=true", "/nodes", "/nodes/node-1", "/networks", "/swarm");

    private final SocketHttp api;

    TrainingUser(ManagerNode manager, Path directory, InstantSource clock) {
        var socket = directory.resolve("api.sock");
        this.api = new SocketHttp(UnixDomainSocketAddress.of(socket), Duration.ofMinutes(10), Integer.MAX_VALUE);
        var router = new Router(new Gate(_ -> HttpCaller.ROOT));
        new ClusterRoutes(manager::control, NodeNetworks.NONE, clock).addTo(router);
        new ControlRoutes(manager::control, NodeNetworks.NONE, _ -> Optional.empty()).addTo(router);
        new HttpServer(new VersionNegotiation(router, BuildFacts.read().version())).listen(socket);
    }

    void createNetwork() throws IOException, InterruptedException {
        call("POST", "/networks/create", """
                {"Name": "back", "Driver": "overlay", "IPAM": {"Config": [{"Subnet": "10.200.0.0/16"}]}}""");
    }

    void createService(int number, int replicas) throws IOException, InterruptedException {
        call("POST", "/services/create", service(number, replicas, "first"));
    }

    void updateService(int number, int replicas) throws IOException, InterruptedException {
        String path = "/services/web-" + number;
        var version = new ObjectMapper().readTree(call("GET", path, "")).at("/Version/Index");
        call("POST", path + "/update?version=" + version, service(number, replicas, "second"));
    }

    void removeService(int number) throws IOException, InterruptedException {
        call("DELETE", "/services/web-" + number, "");
    }

    /** Some services have a port, some a network, some rules for their placement. */
    private static String service(int number, int replicas, String argument) {
        return """
                {"Name": "web-%d", "Mode": {"Replicated": {"Replicas": %d}}, "UpdateConfig": {"Parallelism": 50},
                 "EndpointSpec": {"Ports": [%s]},
                 "TaskTemplate": {"ContainerSpec": {"Image": "nginx", "Args": ["%s"]}, "Networks": [%s],
                                  "Resources": {"Reservations": {"MemoryBytes": 16777216}}, "Placement": {%s}}}""".formatted(
                        number,
                        replicas,
                        number % 10 == 0 ? "{\"TargetPort\": 80}" : "",
                        argument,
                        number % 10 == 1 ? "{\"Target\": \"back\"}" : "",
                        number % 3 == 0 ? """
                                "Constraints": ["engine.labels.zone!=zone-0"],
                                "Preferences": [{"Spread": {"SpreadDescriptor": "engine.labels.zone"}}]""" : "");
    }

    /** Reads a service, its tasks, and one of the lists. */
    void inspect(int number) throws IOException, InterruptedException {
        call("GET", "/services/web-" + number, "");
        call("GET", "/tasks?filters=" + URLEncoder.encode("{\"service\":[\"web-" + number + "\"]}", ISO_8859_1), "");
        call("GET", LISTS.get(number % LISTS.size()), "");
    }

    /** Returns the response's body. */
    private String call(String method, String path, String body) throws IOException, InterruptedException {
        var response = api.send(method, path, body);
        if (response.status() >= 300) {
            throw new IOException(method + " " + path + ": " + response);
        }
        return response.body();
    }
}

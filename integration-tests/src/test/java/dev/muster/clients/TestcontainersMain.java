package dev.muster.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;

/** A test as users of Testcontainers write it. It is a program, because it must run on the host that has the ports. */
final class TestcontainersMain {
    private static final String IMAGE = "busybox:1.36";

    private TestcontainersMain() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        String networkId;
        try (var network = Network.newNetwork();
                var server = new GenericContainer<>(IMAGE);
                var client = new GenericContainer<>(IMAGE)) {
            server.withNetwork(network)
                    .withNetworkAliases("server")
                    .withCopyToContainer(Transferable.of("copied"), "/www/index.html")
                    .withCommand("httpd -f -h /www")
                    .withExposedPorts(80)
                    .start();
            client.withNetwork(network)
                    .withCommand("sh", "-c", "echo ready; exec sleep 1h")
                    .waitingFor(Wait.forLogMessage("ready\n", 1))
                    .start();
            networkId = network.getId();
            var address = URI.create("http://" + server.getHost() + ":" + server.getMappedPort(80));
            try (var page = address.toURL().openStream()) {
                System.out.println("by its port: " + new String(page.readAllBytes(), UTF_8));
            }
            System.out.println("by its alias: "
                    + client.execInContainer("wget", "-qO-", "server").getStdout());
        }
        var docker = DockerClientFactory.instance().client();
        var containers = docker.listContainersCmd().withShowAll(true).withLabelFilter(List.of("org.testcontainers"));
        var networks = docker.listNetworksCmd().withIdFilter(networkId);
        System.out.println(
                "left: " + containers.exec().size() + " " + networks.exec().size());
    }
}

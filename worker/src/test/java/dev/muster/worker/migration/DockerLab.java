package dev.muster.worker.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.host.Program;
import dev.muster.net.lb.DelayTable;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.worker.container.Containers;
import dev.muster.worker.storage.LocalCopies;
import dev.muster.worker.task.TaskControllers;
import dev.muster.worker.task.TaskLab;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A node beside a fake Docker, whose volumes are real directories. Needs root. */
final class DockerLab implements AutoCloseable {
    final Path directory;
    final TaskLab tasks;
    final TaskControllers controllers;
    final HostDocker docker;
    final Map<String, ObjectNode> volumes = new ConcurrentHashMap<>();
    final Map<String, JsonNode> specs = new ConcurrentHashMap<>();
    final Map<String, JsonNode> previousSpecs = new ConcurrentHashMap<>();
    final ArrayNode containers = DockerEngine.JSON.createArrayNode();
    final List<String> requests = new CopyOnWriteArrayList<>();

    /** The status and the message with which all requests fail; empty: none does. */
    volatile Optional<Map.Entry<Integer, String>> failure = Optional.empty();

    private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);

    /** @param mount the arguments with which Docker's directory is mounted; empty: it is not */
    DockerLab(Path directory, String mount) throws IOException {
        this.directory = directory;
        shell(directory, "mkdir docker" + (mount.isEmpty() ? "" : "; mount " + mount + " docker"));
        this.tasks = new TaskLab(directory).withNetworks();
        this.controllers = new TaskControllers(tasks.services, new TaskLab.Reports());
        var copies = new LocalCopies(
                new Containers(tasks.services, () -> controllers, Optional.empty()), directory.resolve("run"));
        var socket = directory.resolve("docker.sock");
        this.docker = new HostDocker(
                socket, tasks.services, copies, new DelayTable(NetworkNamespace::ofThisProcess, "unused"));
        server.bind(UnixDomainSocketAddress.of(socket));
        Thread.ofVirtual().start(() -> {
            while (server.isOpen()) {
                try (var client = server.accept()) {
                    serve(client);
                } catch (ClosedChannelException _) {
                    return;
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        });
    }

    private void serve(SocketChannel client) throws IOException {
        var in = new BufferedReader(new InputStreamReader(Channels.newInputStream(client), UTF_8));
        var words = in.readLine().split(" ", -1);
        requests.add(words[0] + " " + words[1]);
        boolean hasBody = words[0].equals("POST");
        var _ = in.lines().filter(String::isEmpty).findFirst();
        JsonNode body =
                hasBody ? DockerEngine.JSON.createParser(in).readValueAsTree() : DockerEngine.JSON.missingNode();
        var answer = failure.isPresent()
                ? Optional.of(Map.of("message", failure.get().getValue()))
                : answer(words[0], words[1].split("[/?]", -1), body);
        int status = failure.map(Map.Entry::getKey).orElse(answer.isPresent() ? 200 : 404);
        var text = answer.isPresent() ? DockerEngine.JSON.writeValueAsString(answer.get()) : "{}";
        Channels.newOutputStream(client).write(("HTTP/1.0 " + status + " \r\n\r\n" + text).getBytes(UTF_8));
    }

    private Optional<?> answer(String method, String[] path, JsonNode body) throws IOException {
        return switch (method + " " + path[1]) {
            case "GET info" -> Optional.of(Map.of("Swarm", Map.of("NodeID", "node1")));
            case "GET containers" -> Optional.of(containers);
            case "GET tasks" ->
                Optional.of(List.of(Map.of("ID", "task1", "ServiceID", "web", "Status", Map.of("State", "running"))));
            case "GET volumes" -> Optional.ofNullable(volumes.get(path[2]));
            case "POST volumes" ->
                Optional.of(volume(body.get("Name").asText(), "true")
                        .setAll(Map.of("Labels", body.get("Labels"), "Options", body.get("DriverOpts"))));
            case "GET services" ->
                Optional.of(
                        specs.containsKey(path[2])
                                ? service(path[2])
                                : specs.keySet().stream().map(this::service).toList());
            case "POST services" ->
                Optional.ofNullable(specs.put(path[2], body)).map(old -> previousSpecs.compute(path[2], (_, _) -> old));
            case "DELETE services" -> Optional.ofNullable(specs.remove(path[2]));
            default -> Optional.empty();
        };
    }

    private ObjectNode service(String id) {
        var service = DockerEngine.JSON.createObjectNode().put("ID", id);
        service.set("Spec", specs.get(id));
        return service.set("PreviousSpec", previousSpecs.get(id));
    }

    /** Creates a volume in Docker, and runs a script in it. */
    ObjectNode volume(String name, String script) throws IOException {
        shell(Files.createDirectories(inDocker(name)), script);
        var volume = DockerEngine.JSON
                .createObjectNode()
                .put("Name", name)
                .put("Driver", "local")
                .put("Mountpoint", inDocker(name).toString());
        volume.putObject("Labels").put("team", "shop");
        volumes.put(name, volume);
        return volume;
    }

    Path inDocker(String volume) {
        return directory.resolve("docker/" + volume + "/_data");
    }

    Path inMuster(String volume) {
        return tasks.volumes.root().resolve(volume + "/_data");
    }

    static String shell(Path directory, String script) throws IOException {
        return new Program("sh", "-ec", script).directory(directory).answer(Duration.ofSeconds(30));
    }

    @Override
    public void close() throws IOException {
        server.close();
        controllers.close();
        tasks.close();
        shell(directory, "! mountpoint -q docker || umount -l docker");
    }
}

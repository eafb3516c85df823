package dev.muster.worker.migration;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.api.Mount;
import dev.muster.api.container.DockerDirectory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** A container in Docker's list. */
record DockerContainer(JsonNode json) {
    /** A swarm starts a container at once, or at an order of its manager. It keeps those that it has never started. */
    private static final Duration STARTS_WITHIN = Duration.ofSeconds(10);

    static List<DockerContainer> all(DockerEngine docker) {
        return docker.get("/containers/json?all=1")
                .valueStream()
                .map(DockerContainer::new)
                .toList();
    }

    String id() {
        return json.path("Id").asText();
    }

    String name() {
        return json.at("/Names/0").asText().replaceFirst("^/", "");
    }

    /** Empty for a stand-alone container. */
    String serviceId() {
        return label("com.docker.swarm.service.id");
    }

    String serviceName() {
        return label("com.docker.swarm.service.name");
    }

    String taskId() {
        return label("com.docker.swarm.task.id");
    }

    List<String> networks() {
        return json.at("/NetworkSettings/Networks")
                .propertyStream()
                .map(Map.Entry::getKey)
                .toList();
    }

    /** What only an inspection tells. Missing if the container is gone. */
    JsonNode details(DockerEngine docker) {
        return docker.find("/containers/" + id() + "/json").orElseGet(DockerEngine.JSON::missingNode);
    }

    String label(String key) {
        return json.path("Labels").path(key).asText();
    }

    /** Whether it has a process, or is about to get one. */
    boolean active(Instant now) {
        return switch (json.path("State").asText()) {
            case "exited", "dead", "removing" -> false;
            case "created" ->
                now.minus(STARTS_WITHIN).getEpochSecond()
                        <= json.path("Created").asLong();
            default -> true;
        };
    }

    List<JsonNode> volumes() {
        return json.path("Mounts")
                .valueStream()
                .filter(mount -> mount.path("Type").asText().equals("volume"))
                .toList();
    }

    /** By its name, or by its path. */
    boolean uses(String volume) {
        return json.path("Mounts")
                .valueStream()
                .anyMatch(mount -> mount.path("Name").asText().equals(volume)
                        || DockerDirectory.volume(Mount.newBuilder()
                                        .setSource(mount.path("Source").asText()))
                                .filter(volume::equals)
                                .isPresent());
    }
}

package dev.muster.worker.migration;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.api.Digests;
import dev.muster.api.HostContainer;
import dev.muster.worker.runtime.ImageHandle;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Describes the containers of a swarm's tasks as they are, with all that Docker has added to their specs. */
record ContainerInspection(DockerEngine docker) {
    void describe(DockerContainer listed, HostContainer.Builder container) throws IOException {
        var details = listed.details(docker);
        if (!details.at("/State/Running").asBoolean()) {
            return;
        }
        var config = details.path("HostConfig");
        container.setRunning(true).setRuntime(config.path("Runtime").asText());
        container.getLogDriverBuilder().setName(config.at("/LogConfig/Type").asText());
        config.at("/LogConfig/Config")
                .forEachEntry((key, value) -> container.getLogDriverBuilder().putOptions(key, value.asText()));
        for (var limit : config.path("Ulimits")) {
            container
                    .addUlimitsBuilder()
                    .setName(limit.path("Name").asText())
                    .setSoft(limit.path("Soft").asLong())
                    .setHard(limit.path("Hard").asLong());
        }
        long period = config.path("CpuPeriod").asLong();
        long quota = config.path("CpuQuota").asLong();
        container
                .getLimitsBuilder()
                .setMemoryBytes(config.path("Memory").asLong())
                .setNanoCpus(
                        quota > 0 && period > 0
                                ? quota * 1_000_000_000 / period
                                : config.path("NanoCpus").asLong())
                .setPids(Math.max(0, config.path("PidsLimit").asLong()));
        image(details, container);
        new ContainerProcess(
                        details.at("/State/Pid").asLong(),
                        Instant.parse(details.at("/State/StartedAt").asText()))
                .describe(container);
    }

    private void image(JsonNode details, HostContainer.Builder container) {
        var id = details.path("Image").asText();
        container.setImageId(id);
        image(id)
                .ifPresent(image ->
                        image.path("RepoDigests").forEach(digest -> container.addImageDigests(digest.asText())));
        container.setTagMoved(image(details.at("/Config/Image").asText())
                .filter(named -> named.path("Id").asText().equals(id))
                .isEmpty());
    }

    private Optional<JsonNode> image(String name) {
        return docker.find("/images/" + name + "/json");
    }

    /**
     * Whether Docker's image has the same files and starts the same program. Ids cannot be compared, because Docker's
     * two kinds of image store derive them differently.
     */
    boolean isSame(String dockerImage, ImageHandle own) {
        return image(dockerImage)
                .filter(image -> {
                    var layers = texts(image.at("/RootFS/Layers"));
                    var config = image.path("Config");
                    return Digests.chainId(layers, layers.size()).equals(own.chainId())
                            && texts(config.path("Entrypoint"))
                                    .equals(own.config().entrypoint())
                            && texts(config.path("Cmd")).equals(own.config().cmd())
                            && texts(config.path("Env")).equals(own.config().env())
                            && config.path("User").asText().equals(own.config().user());
                })
                .isPresent();
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }
}

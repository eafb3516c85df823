package dev.muster.worker.migration;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.api.DockerContents;
import dev.muster.api.container.SwarmMarks;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/** Lists what would be lost with the host's Docker. */
record DockerInventory(DockerEngine docker) {
    DockerContents read(JsonNode info, List<DockerContainer> containers) throws IOException {
        var contents = DockerContents.newBuilder();
        containers.stream()
                .filter(container -> container.serviceId().isEmpty())
                .forEach(container -> contents.addContainers(container.name()));
        for (var json : docker.get("/volumes").path("Volumes")) {
            var volume = new DockerVolumeEntry(json);
            if (volume.onThisDisk() && volume.directory().hasFiles()) {
                contents.addVolumes(json.path("Name").asText());
            }
        }
        // containerd's image store also gives a digest to an image that was built here.
        boolean showsOrigin = !info.path("DriverStatus").toString().contains("io.containerd.snapshotter");
        for (var image : docker.get("/images/json")) {
            if (!showsOrigin || image.path("RepoDigests").valueStream().allMatch(DockerInventory::isNone)) {
                image.path("RepoTags")
                        .valueStream()
                        .filter(tag -> !isNone(tag) && !tag.asText().equals(SwarmSecrets.IMAGE))
                        .forEach(tag -> contents.addImages(tag.asText()));
            }
        }
        if (info.at("/Swarm/ControlAvailable").asBoolean()) {
            contents.setOfManager(true)
                    .addAllServices(names(
                            "/services",
                            service -> !HostDocker.mountsSecrets(service)
                                    && !service.at("/Spec/Labels").has(SwarmMarks.MOVED)))
                    .addAllSecrets(names("/secrets", _ -> true))
                    .addAllConfigs(names("/configs", _ -> true));
        }
        return contents.build();
    }

    private static boolean isNone(JsonNode name) {
        return name.asText().startsWith("<none>");
    }

    private List<String> names(String path, Predicate<JsonNode> which) {
        return docker.get(path)
                .valueStream()
                .filter(which)
                .map(object -> object.at("/Spec/Name").asText())
                .toList();
    }
}

package dev.muster.worker.migration;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.api.container.MountRules;
import dev.muster.worker.volume.VolumeRequest;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** A volume as Docker describes it. */
record DockerVolumeEntry(JsonNode json) {
    static Optional<DockerVolumeEntry> find(DockerEngine docker, String name) {
        return docker.find("/volumes/" + DockerEngine.encode(name)).map(DockerVolumeEntry::new);
    }

    String driver() {
        return json.path("Driver").asText();
    }

    boolean onThisDisk() {
        return MountRules.isOnNodeDisk(driver(), texts("Options"));
    }

    /** Only for the local driver. */
    VolumeDirectory directory() {
        return new VolumeDirectory(
                Objects.requireNonNull(Path.of(json.path("Mountpoint").asText()).getParent()));
    }

    /** The request for the same volume in Muster. */
    VolumeRequest request() {
        return new VolumeRequest(json.path("Name").asText(), driver(), texts("Options"), texts("Labels"), false);
    }

    private Map<String, String> texts(String field) {
        return json.path(field)
                .propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().asText()));
    }
}

package dev.muster.docker.volume;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.docker.request.DockerJson;
import dev.muster.worker.volume.Volume;

/** A volume in the format of Docker's API. */
public final class VolumeJson {
    private VolumeJson() {}

    public static ObjectNode of(Volume volume) {
        ObjectNode json = DockerJson.object()
                .put("Name", volume.name())
                .put("Driver", volume.driver())
                .put("Scope", "local")
                .put("Mountpoint", volume.mountpoint().toString())
                .put("CreatedAt", volume.createdAt().toString());
        ObjectNode labels = json.putObject("Labels");
        volume.labels().forEach(labels::put);
        if (volume.unnamed()) {
            labels.put(Volume.ANONYMOUS_LABEL, "");
        }
        volume.options().forEach(json.putObject("Options")::put);
        return json;
    }
}

package dev.muster.docker.volume;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.worker.volume.Volume;
import java.util.Map;

/** A volume in the format of Docker's API. */
public final class VolumeJson {
    /** The label of an anonymous volume. By default, pruning removes only these volumes. */
    static final String ANONYMOUS = "com.docker.volume.anonymous";

    private VolumeJson() {}

    public static ObjectNode of(Volume volume) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("Name", volume.name())
                .put("Driver", Volume.DRIVER)
                .put("Scope", "local")
                .put("Mountpoint", volume.mountpoint().toString())
                .put("CreatedAt", volume.createdAt().toString());
        ObjectNode labels = texts(json, "Labels", volume.labels());
        if (isAnonymous(volume)) {
            labels.put(ANONYMOUS, "");
        }
        texts(json, "Options", volume.options());
        return json;
    }

    static boolean isAnonymous(Volume volume) {
        return volume.anonymous() || volume.labels().containsKey(ANONYMOUS);
    }

    private static ObjectNode texts(ObjectNode json, String name, Map<String, String> texts) {
        ObjectNode map = json.putObject(name);
        texts.forEach(map::put);
        return map;
    }
}

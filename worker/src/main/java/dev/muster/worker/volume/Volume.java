package dev.muster.worker.volume;

import dev.muster.api.container.MountRules;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * A volume of this node.
 *
 * @param options those of its driver; the local one has type, o, device and size
 * @param anonymous removed with the task that it was made for
 * @param mountpoint where its content is on this host
 */
public record Volume(
        String name,
        Map<String, String> options,
        Map<String, String> labels,
        Instant createdAt,
        boolean anonymous,
        Path mountpoint,
        String driver) {
    public static final String DRIVER = "local";

    /** The label of a volume that a user has created without a name. */
    public static final String ANONYMOUS_LABEL = "com.docker.volume.anonymous";

    /** Whether its name was generated. */
    public boolean unnamed() {
        return anonymous || labels.containsKey(ANONYMOUS_LABEL);
    }

    public Volume {
        options = new TreeMap<>(options);
        labels = new TreeMap<>(labels);
    }

    public boolean ofPlugin() {
        return !driver.equals(DRIVER);
    }

    /** Whether its content is in this node's directory, and not mounted from elsewhere. */
    public boolean onThisDisk() {
        return MountRules.isOnNodeDisk(driver, options);
    }

    Volume at(Path path) {
        return new Volume(name, options, labels, createdAt, anonymous, path, driver);
    }
}

package dev.muster.worker.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.Ids;
import dev.muster.api.container.MountRules;
import dev.muster.api.volume.DataCheck;
import dev.muster.host.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A volume's metadata: {@code opts.json}, which is written last when a volume is created. */
final class VolumeFile {
    private static final String NAME = "opts.json";
    private static final ObjectMapper JSON = JsonMapper.builder().build();

    private static final SecureRandom RANDOM = new SecureRandom();

    private VolumeFile() {}

    /** The directory of a volume, among those of all volumes. */
    static Path directory(Path root, String name) {
        return root.resolve(MountRules.directoryOfVolume(name));
    }

    static String name(Path directory) {
        return MountRules.volumeOfDirectory(directory.getFileName().toString());
    }

    static Path of(Path directory) {
        return directory.resolve(NAME);
    }

    static Optional<Volume> read(Path directory) {
        if (Files.isRegularFile(directory)) {
            return Optional.empty();
        }
        var file = of(directory);
        try {
            var root = JSON.readTree(Files.readAllBytes(file));
            return Optional.of(new Volume(
                    name(directory),
                    map(root.path("options")),
                    map(root.path("labels")),
                    Instant.parse(root.path("createdAt").asText()),
                    root.path("anonymous").asBoolean(),
                    PluginVolumes.mountpoint(directory).orElse(directory.resolve("_data")),
                    root.path("driver").asText(Volume.DRIVER)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            throw new VolumeFailure(
                    VolumeFailure.Kind.INVALID,
                    "volume " + directory.getFileName() + " cannot be read: " + file + " is damaged (" + e.getMessage()
                            + "). Its content is in " + directory.resolve("_data"),
                    e);
        }
    }

    /** A volume without an id is known by its time of creation, which its copies have too. */
    static String id(byte[] content) throws IOException {
        var root = JSON.readTree(content);
        try {
            var created = Instant.parse(root.path("createdAt").asText());
            return root.path("id").asText(DataCheck.DERIVED_ID + created.getEpochSecond() + "-" + created.getNano());
        } catch (DateTimeParseException e) {
            throw new IOException(NAME + " is damaged", e);
        }
    }

    /** For a new volume: it gets a new id. */
    static void write(Path directory, Volume volume) throws IOException {
        var root = JSON.createObjectNode();
        root.put("id", Ids.create(RANDOM));
        root.put("driver", volume.driver());
        root.put("createdAt", volume.createdAt().toString());
        root.put("anonymous", volume.anonymous());
        root.set("options", JSON.valueToTree(volume.options()));
        root.set("labels", JSON.valueToTree(volume.labels()));
        var content = JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(root);
        if (volume.anonymous()) {
            // It does not outlive a power loss for long, and its container's start would wait for the disk.
            AtomicFiles.replaceWithoutSync(directory.resolve(NAME), content);
        } else {
            AtomicFiles.replace(directory.resolve(NAME), content);
            AtomicFiles.sync(directory.resolve(".."));
        }
    }

    /** Makes an anonymous volume outlast its task. */
    static void named(Path directory) throws IOException {
        var root = (ObjectNode) JSON.readTree(Files.readAllBytes(of(directory)));
        AtomicFiles.replace(
                of(directory), JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(root.put("anonymous", false)));
    }

    private static Map<String, String> map(JsonNode node) {
        var map = new TreeMap<String, String>();
        node.properties()
                .forEach(entry -> map.put(entry.getKey(), entry.getValue().asText()));
        return map;
    }
}

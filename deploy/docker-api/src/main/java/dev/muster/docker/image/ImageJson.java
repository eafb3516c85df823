package dev.muster.docker.image;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.image.ImageReference;
import dev.muster.docker.request.DockerJson;
import dev.muster.worker.image.local.UserImage;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;

/** An image in the format of Docker's API. */
public final class ImageJson {
    /** The value of a count that was not computed. */
    private static final int UNKNOWN = -1;

    private ImageJson() {}

    /** When the image was built; 1970 if it does not say. */
    static Instant created(UserImage image) {
        return time(image.configuration().path("created"));
    }

    private static Instant time(JsonNode text) {
        try {
            return Instant.parse(text.asText(""));
        } catch (DateTimeParseException e) {
            return Instant.EPOCH;
        }
    }

    /** The image as an entry of a list. */
    public static ObjectNode summary(UserImage image) {
        ObjectNode json = DockerJson.object()
                .put("Id", image.digest())
                .put("ParentId", "")
                .put("Created", created(image).getEpochSecond())
                .put("Size", image.bytes())
                .put("SharedSize", UNKNOWN)
                .put("Containers", UNKNOWN);
        addNames(json, image);
        ObjectNode labels = json.putObject("Labels");
        image.labels().forEach(labels::put);
        return json;
    }

    private static void addNames(ObjectNode json, UserImage image) {
        familiar(image.tags()).forEach(json.putArray("RepoTags")::add);
        familiar(image.digests()).forEach(json.putArray("RepoDigests")::add);
    }

    private static List<String> familiar(List<String> names) {
        return names.stream().map(ImageReference::familiar).toList();
    }

    /** The image with all details. */
    static ObjectNode inspect(UserImage image) {
        JsonNode document = image.configuration();
        ObjectNode json = DockerJson.object().put("Id", image.digest());
        addNames(json, image);
        json.put("Parent", "")
                .put("Comment", comment(document))
                .put("Created", document.path("created").asText(""))
                .put("DockerVersion", "")
                .put("Author", document.path("author").asText(""))
                .put("Architecture", document.path("architecture").asText(""))
                .put("Variant", document.path("variant").asText(""))
                .put("Os", document.path("os").asText(""))
                .put("Size", image.bytes());
        json.set("Config", config(document.path("config")));
        json.putObject("GraphDriver").put("Name", "overlayfs").putNull("Data");
        ObjectNode layers = json.putObject("RootFS").put("Type", "layers");
        layers.set("Layers", document.path("rootfs").path("diff_ids").deepCopy());
        json.putObject("Metadata").put("LastTagTime", "0001-01-01T00:00:00Z");
        json.putObject("Descriptor")
                .put("mediaType", image.mediaType())
                .put("digest", image.digest())
                .put("size", image.documentBytes());
        return json;
    }

    private static String comment(JsonNode document) {
        JsonNode history = document.path("history");
        return history.path(history.size() - 1).path("comment").asText("");
    }

    /** The config, including the fields that clients expect to be present. */
    private static ObjectNode config(JsonNode config) {
        ObjectNode json = config instanceof ObjectNode object ? object.deepCopy() : DockerJson.object();
        for (String list : List.of("Env", "Cmd", "Entrypoint")) {
            json.putIfAbsent(list, json.nullNode());
        }
        json.putIfAbsent("User", json.textNode(""));
        json.putIfAbsent("WorkingDir", json.textNode(""));
        json.putIfAbsent("Labels", json.nullNode());
        return json;
    }

    /** The image's build steps, newest first. */
    static ArrayNode history(UserImage image) {

        List<ObjectNode> found = new ArrayList<>();
        int layer = 0;
        for (JsonNode step : image.configuration().path("history")) {
            boolean empty = step.path("empty_layer").asBoolean();
            long bytes = empty || layer >= image.layers().size()
                    ? 0
                    : image.layers().get(layer++).bytes();
            found.add(step(
                    time(step.path("created")),
                    step.path("created_by").asText(""),
                    step.path("comment").asText(""),
                    bytes));
        }
        // Layers that the image's history does not mention.
        for (; layer < image.layers().size(); layer++) {
            found.add(step(created(image), "", "", image.layers().get(layer).bytes()));
        }
        if (!found.isEmpty()) {
            ArrayNode tags = found.getLast().put("Id", image.digest()).putArray("Tags");
            familiar(image.tags()).forEach(tags::add);
        }
        return DockerJson.array().addAll(found.reversed());
    }

    private static ObjectNode step(Instant created, String by, String comment, long bytes) {
        return DockerJson.object()
                .put("Id", "<missing>")
                .put("Created", created.getEpochSecond())
                .put("CreatedBy", by)
                .putNull("Tags")
                .put("Size", bytes)
                .put("Comment", comment);
    }
}

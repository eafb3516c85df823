package dev.muster.docker.system;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.ImageReference;
import dev.muster.docker.image.ImageJson;
import dev.muster.docker.volume.VolumeJson;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import dev.muster.worker.DiskUse;
import dev.muster.worker.runtime.ContainerSummary;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.task.TaskNames;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** {@code GET /system/df}: the disk usage of this node's images, containers and volumes. */
public final class DockerDiskUse {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> TYPES = new TreeSet<>(Set.of("build-cache", "container", "image", "volume"));

    private final Supplier<DiskUse> measure;

    /** @param measure fails with a {@link RuntimeFailure} */
    public DockerDiskUse(Supplier<DiskUse> measure) {
        this.measure = measure;
    }

    public void addTo(Router router) {
        router.add("GET", "/system/df", Rule.view(ObjectType.OBJECT), this::show);
    }

    private void show(Exchange exchange) throws IOException {
        Set<String> types = Set.copyOf(exchange.queryAll("type"));
        if (!TYPES.containsAll(types)) {
            throw new HttpFailure(400, "unknown object type in " + types + ": known are " + TYPES);
        }
        DiskUse use;
        try {
            use = measure.get();
        } catch (RuntimeFailure failure) {
            throw new HttpFailure(503, "cannot measure what is on disk: " + failure.getMessage());
        }
        ObjectNode body = JSON.createObjectNode();
        if (wanted(types, "image")) {
            ArrayNode images = body.put("LayersSize", use.layersBytes()).putArray("Images");
            use.images().forEach(image -> images.add(image(image)));
        }
        if (wanted(types, "container")) {
            ArrayNode containers = body.putArray("Containers");
            use.containers().forEach(container -> containers.add(container(container)));
        }
        if (wanted(types, "volume")) {
            ArrayNode volumes = body.putArray("Volumes");
            use.volumes().forEach(volume -> volumes.add(volume(volume)));
        }
        if (wanted(types, "build-cache")) {
            body.putArray("BuildCache");
        }
        exchange.respond(200, "application/json", JSON.writeValueAsBytes(body));
    }

    private static boolean wanted(Set<String> types, String type) {
        return types.isEmpty() || types.contains(type);
    }

    private static ObjectNode image(DiskUse.Image use) {
        return ImageJson.summary(use.image())
                .put("SharedSize", use.sharedBytes())
                .put("Containers", use.containers());
    }

    private static ObjectNode container(DiskUse.Container container) {
        ContainerSummary summary = container.summary();
        ObjectNode json = JSON.createObjectNode().put("Id", summary.id());
        json.putArray("Names").add("/" + summary.labels().getOrDefault(TaskNames.NAME_LABEL, summary.id()));
        json.put("Image", ImageReference.familiar(summary.imageName()))
                .put("Created", summary.createdAt().getEpochSecond())
                .put("State", state(summary.phase()))
                .put("SizeRw", container.bytes());
        return texts(json, "Labels", summary.labels());
    }

    private static String state(ContainerSummary.Phase phase) {
        return switch (phase) {
            case EMPTY, CREATED -> "created";
            case RUNNING -> "running";
            case PAUSED -> "paused";
            case ENDED -> "exited";
        };
    }

    private static ObjectNode volume(DiskUse.VolumeUse use) {
        ObjectNode json = VolumeJson.of(use.volume());
        json.putObject("UsageData").put("Size", use.bytes()).put("RefCount", use.users());
        return json;
    }

    private static ObjectNode texts(ObjectNode json, String name, Map<String, String> texts) {
        ObjectNode map = json.putObject(name);
        texts.forEach(map::put);
        return json;
    }
}

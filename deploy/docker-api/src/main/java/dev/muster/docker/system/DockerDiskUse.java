package dev.muster.docker.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.image.ImageReference;
import dev.muster.docker.image.DockerBuilds;
import dev.muster.docker.image.ImageJson;
import dev.muster.docker.request.DockerJson;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.DockerRouter;
import dev.muster.docker.volume.VolumeJson;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import dev.muster.worker.DiskUse;
import dev.muster.worker.build.Builds;
import dev.muster.worker.runtime.ContainerSummary;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.task.TaskNames;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * {@code GET /system/df}: the disk usage of this node's images, containers, volumes and build cache.
 *
 * @param measure fails with a {@link RuntimeFailure}
 */
public record DockerDiskUse(Supplier<DiskUse> measure, Builds builds) {
    private static final Set<String> TYPES = new TreeSet<>(Set.of("build-cache", "container", "image", "volume"));

    public void addTo(Router router) {
        new DockerRouter(router)
                .add("GET", "/system/df", Rule.view(ObjectType.OBJECT), request -> request.respond(show(request)));
    }

    private JsonNode show(DockerRequest request) throws InterruptedException {
        Set<String> types = Set.copyOf(request.exchange().queryAll("type"));
        if (!TYPES.containsAll(types)) {
            throw new HttpFailure(400, "unknown object type in " + types + ": valid options are " + TYPES);
        }
        DiskUse use;
        try {
            use = measure.get();
        } catch (RuntimeFailure failure) {
            throw new HttpFailure(503, "cannot measure the disk usage: " + failure.getMessage());
        }
        ObjectNode body = DockerJson.object();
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
            ArrayNode caches = body.putArray("BuildCache");
            builds.cacheUse()
                    .ifPresent(cache -> caches.addObject()
                            .put("ID", DockerBuilds.CACHE_ID)
                            .put("Type", "regular")
                            .put("Description", "base images, steps and cache mounts")
                            .put("InUse", cache.inUse())
                            .put("Shared", false)
                            .put("Size", cache.bytes())
                            .put("CreatedAt", cache.lastUsed().toString())
                            .put("LastUsedAt", cache.lastUsed().toString()));
        }
        return body;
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
        ObjectNode json = DockerJson.object().put("Id", summary.id());
        json.putArray("Names").add("/" + summary.labels().getOrDefault(TaskNames.NAME_LABEL, summary.id()));
        json.put("Image", ImageReference.familiar(summary.imageName()))
                .put("Created", summary.createdAt().getEpochSecond())
                .put("State", state(summary.phase()))
                .put("SizeRw", container.bytes());
        summary.labels().forEach(json.putObject("Labels")::put);
        return json;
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
}

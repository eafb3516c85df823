package dev.muster.manager.control.container;

import dev.muster.api.NodeItem;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.TaskSpec;
import dev.muster.api.VolumeNeed;
import dev.muster.api.image.ImageReference;
import dev.muster.api.node.NodeItems;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.volume.VolumeNeeds;
import dev.muster.manager.state.ClusterState;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The images and volumes that services name, now or in an earlier revision. {@link VolumeNeeds} decides about volumes. Pure. */
final class ServiceNeeds {
    private static final int MAX_NAMES = 5;

    private final Index current = new Index();
    private final Index earlier = new Index();
    private final VolumeNeeds volumes;

    /** During an update, the node's tasks may still need an earlier revision: it counts as a current one. */
    ServiceNeeds(ClusterState state, String nodeId) {
        volumes = new VolumeNeeds(state, nodeId);
        for (var service : state.services().values()) {
            String name = service.getSpec().getAnnotations().getName();
            current.add(name, service.getSpec().getTask());
            earlier.add(name, service.getPreviousSpec().getTask());
        }
        for (Task task : state.tasksByNode(nodeId).values()) {
            if (!TaskStates.ended(task)) {
                current.add(task.getServiceName(), state.revision(task).getTask());
            }
        }
        for (ServiceRevision revision : state.revisions().values()) {
            earlier.add(revision.getServiceName(), revision.getTask());
        }
    }

    /** The item with the services that name it. */
    NodeItem marked(NodeItem item) {
        var marked = item.toBuilder().clearServices().clearRollbacks();
        if (NodeItems.isVolume(item)) {
            var need = volumes.of(item.getId()).orElse(VolumeNeed.getDefaultInstance());
            return marked.addAllServices(need.getServicesList())
                    .addAllRollbacks(need.getRollbacksList())
                    .setOperation(need.getOperation())
                    .build();
        }
        Set<String> now = current.services(item);
        Set<String> before = earlier.services(item);
        before.removeAll(now);
        return marked.addAllServices(now.stream().limit(MAX_NAMES).toList())
                .addAllRollbacks(before.stream().limit(MAX_NAMES).toList())
                .build();
    }

    /** Names of services, by what they name. */
    private static final class Index {
        /** By digest, or by full name with tag. */
        private final Map<String, Set<String>> images = new HashMap<>();

        /** By the start of an id. */
        private final Map<String, Set<String>> imageIds = new HashMap<>();

        void add(String service, TaskSpec task) {
            String image = task.getContainer().getImage();
            ImageReference.find(image).ifPresent(ref -> put(images, ref.digest().orElseGet(ref::toString), service));
            if (image.matches("(sha256:)?[0-9a-f]{4,64}(:latest)?")) {
                put(imageIds, "sha256:" + image.replace("sha256:", "").replace(":latest", ""), service);
            }
        }

        private static void put(Map<String, Set<String>> index, String key, String service) {
            index.computeIfAbsent(key, _ -> new TreeSet<>()).add(service);
        }

        Set<String> services(NodeItem item) {
            Set<String> found = new TreeSet<>();
            String id = item.getId();
            if (item.getKind() == NodeItem.Kind.IMAGE) {
                Stream.concat(Stream.of(id), item.getTagsList().stream())
                        .forEach(name -> found.addAll(images.getOrDefault(name, Set.of())));
                imageIds.forEach((start, services) -> found.addAll(id.startsWith(start) ? services : Set.of()));
            }
            return found;
        }
    }
}

package dev.muster.manager.control.container;

import dev.muster.api.Mount;
import dev.muster.api.NodeItem;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.TaskSpec;
import dev.muster.api.image.ImageReference;
import dev.muster.api.node.NodeItems;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.ClusterState;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The images and volumes that services name, now or in an earlier revision. Pure. */
final class ServiceNeeds {
    private static final int MAX_NAMES = 5;

    private final Index current = new Index();
    private final Index earlier = new Index();

    /** During an update, the node's tasks may still need an earlier revision: it counts as a current one. */
    ServiceNeeds(ClusterState state, String nodeId) {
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
        Set<String> now = current.services(item);
        Set<String> before = earlier.services(item);
        before.removeAll(now);
        return item.toBuilder()
                .clearServices()
                .addAllServices(now.stream().limit(MAX_NAMES).toList())
                .clearRollbacks()
                .addAllRollbacks(before.stream().limit(MAX_NAMES).toList())
                .build();
    }

    /** All names that a volume's name with placeholders can become, and possibly more. */
    private record Pattern(String prefix, String suffix) {}

    /** Names of services, by what they name. */
    private static final class Index {
        /** By digest, or by full name with tag. */
        private final Map<String, Set<String>> images = new HashMap<>();

        /** By the start of an id. */
        private final Map<String, Set<String>> imageIds = new HashMap<>();

        private final Map<String, Set<String>> volumes = new HashMap<>();
        private final Map<Pattern, Set<String>> patterns = new HashMap<>();

        void add(String service, TaskSpec task) {
            String image = task.getContainer().getImage();
            ImageReference.find(image).ifPresent(ref -> put(images, ref.digest().orElseGet(ref::toString), service));
            if (image.matches("(sha256:)?[0-9a-f]{4,64}(:latest)?")) {
                put(imageIds, "sha256:" + image.replace("sha256:", "").replace(":latest", ""), service);
            }
            for (Mount mount : task.getContainer().getMountsList()) {
                if (mount.getType() == Mount.Type.VOLUME) {
                    addVolume(service, mount.getSource().replace("{{.Service.Name}}", service));
                }
            }
        }

        private void addVolume(String service, String name) {
            int first = name.indexOf("{{");
            int last = name.lastIndexOf("}}");
            if (first >= 0 && last > first) {
                var pattern = new Pattern(
                        name.substring(0, first).strip(),
                        name.substring(last + 2).strip());
                put(patterns, pattern, service);
            } else {
                put(volumes, name, service);
            }
        }

        private static <K> void put(Map<K, Set<String>> index, K key, String service) {
            index.computeIfAbsent(key, _ -> new TreeSet<>()).add(service);
        }

        Set<String> services(NodeItem item) {
            Set<String> found = new TreeSet<>();
            String id = item.getId();
            if (item.getKind() == NodeItem.Kind.IMAGE) {
                Stream.concat(Stream.of(id), item.getTagsList().stream())
                        .forEach(name -> found.addAll(images.getOrDefault(name, Set.of())));
                imageIds.forEach((start, services) -> found.addAll(id.startsWith(start) ? services : Set.of()));
            } else if (NodeItems.isVolume(item)) {
                found.addAll(volumes.getOrDefault(id, Set.of()));
                patterns.forEach((pattern, services) -> found.addAll(
                        id.startsWith(pattern.prefix()) && id.endsWith(pattern.suffix()) ? services : Set.of()));
            }
            return found;
        }
    }
}

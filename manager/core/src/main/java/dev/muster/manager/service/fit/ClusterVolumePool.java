package dev.muster.manager.service.fit;

import dev.muster.api.ClusterVolume;
import dev.muster.api.ClusterVolumeSpec;
import dev.muster.api.Mount;
import dev.muster.api.Node;
import dev.muster.api.Reason.Code;
import dev.muster.api.Task;
import dev.muster.api.volume.ClusterVolumes;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.placement.VolumeUsers;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.SlotNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives tasks their cluster volumes, by scope, sharing and topology. Mutable, one thread, one pass. */
public final class ClusterVolumePool {
    private static final int MAX_REASONS = 2;

    private final ClusterState state;
    private final VolumeUsers users;
    private final @Nullable Predicate<Task> leaving;
    private final Map<String, List<ClusterVolume>> bySource = new HashMap<>();

    public ClusterVolumePool(ClusterState state) {
        this(state, new VolumeUsers(state), null);
    }

    /** @param leaving if given, the pool looks ahead: these tasks have ended, and unused volumes are detached */
    ClusterVolumePool(ClusterState state, VolumeUsers users, @Nullable Predicate<Task> leaving) {
        this.state = state;
        this.users = users;
        this.leaving = leaving;
    }

    public NodeFilter filter(TaskGroup group) {
        var writes = writesBySource(group);
        return new NodeFilter(
                Code.MOUNT_FAILED,
                (candidate, former) -> writes.entrySet().stream()
                        .allMatch(source -> choose(source.getKey(), source.getValue(), candidate.node(), former)
                                .isPresent()),
                false,
                "cannot fulfill requested CSI volume mounts on 1 node",
                "cannot fulfill requested CSI volume mounts on %d nodes",
                (leftOut, _) -> leftOut.stream()
                        .flatMap(candidate -> writes.entrySet().stream()
                                .flatMap(source -> reasons(source.getKey(), source.getValue(), candidate.node())))
                        .distinct()
                        .limit(MAX_REASONS)
                        .collect(Collectors.joining("; ")));
    }

    /** Notes the volumes of a task whose node has passed the filter. The change relies on them as they are. */
    public Task take(TaskGroup group, Task.Builder task, Node node, Optional<Task> former, ChangeSetBuilder changes) {
        task.clearClusterVolumes();
        writesBySource(group).forEach((source, writes) -> {
            var volume = choose(source, writes, node, former).orElseThrow();
            task.addClusterVolumes(
                    Task.MountedVolume.newBuilder().setSource(source).setName(volume.getId()));
            changes.require(volume);
        });
        var placed = task.build();
        if (placed.getClusterVolumesCount() > 0) {
            users.add(placed);
        }
        return placed;
    }

    private static Map<String, Boolean> writesBySource(TaskGroup group) {
        return ClusterVolumes.mounts(group.revision().getTask()).stream()
                .collect(Collectors.toMap(
                        Mount::getSource, mount -> !mount.getReadOnly(), Boolean::logicalOr, TreeMap::new));
    }

    private List<ClusterVolume> volumes(String source) {
        return bySource.computeIfAbsent(
                source,
                _ -> state.clusterVolumes().values().stream()
                        .filter(volume -> ClusterVolumes.sources(volume).contains(source))
                        .toList());
    }

    private Optional<ClusterVolume> choose(String source, boolean writes, Node node, Optional<Task> former) {
        return volumes(source).stream()
                .filter(volume -> obstacle(volume, writes, node, former).isEmpty())
                .findFirst();
    }

    private Stream<String> reasons(String source, boolean writes, Node node) {
        if (volumes(source).isEmpty()) {
            return Stream.of("there is no cluster volume " + source);
        }
        return choose(source, writes, node, Optional.empty()).isPresent()
                ? Stream.empty()
                : volumes(source).stream()
                        .flatMap(volume -> obstacle(volume, writes, node, Optional.empty())
                                .map(reason -> "volume " + volume.getId() + ": " + reason)
                                .stream());
    }

    private Optional<String> obstacle(ClusterVolume volume, boolean writes, Node node, Optional<Task> former) {
        var spec = volume.getSpec();
        if (!volume.hasCreated() || volume.getPendingDelete()) {
            return Optional.of(ClusterVolumes.status(volume));
        }
        if (spec.getAvailability() != ClusterVolumeSpec.Use.ACTIVE) {
            return Optional.of("its availability is " + ClusterVolumes.word(spec.getAvailability()));
        }
        if (writes && spec.getSharing() == ClusterVolumeSpec.Sharing.READONLY) {
            return Optional.of("it can only be mounted read-only");
        }
        return taken(volume, writes, node, former).or(() -> outOfReach(volume, node));
    }

    private Optional<String> taken(ClusterVolume volume, boolean writes, Node node, Optional<Task> former) {
        boolean oneNode = ClusterVolumes.onOneNode(volume.getSpec());
        boolean oneWriter = writes && volume.getSpec().getSharing() == ClusterVolumeSpec.Sharing.ONEWRITER;
        var otherAttachment = volume.getAttachmentsList().stream()
                .filter(one -> !one.getNodeId().equals(node.getId()))
                // The tasks of a lost node are given up after a day, but may still write.
                .filter(one -> oneNode || (oneWriter && NodeEligibility.unreachable(state.node(one.getNodeId()))))
                .findFirst();
        if (otherAttachment.isPresent() && leaving == null) {
            return ClusterVolumes.obstacle(volume)
                    .or(() -> Optional.of(
                            "it is attached to " + otherAttachment.get().getHostname()));
        }
        return users.of(volume).stream()
                .filter(user -> leaving == null || !leaving.test(user.task()))
                .filter(user -> user.task().getNodeId().equals(node.getId())
                        ? former.filter(before -> before.getId()
                                                .equals(user.task().getId()))
                                        .isEmpty()
                                && excludes(volume, writes, user)
                        : oneNode || excludes(volume, writes, user))
                .findFirst()
                .map(user -> "it is used by " + SlotNames.of(state, user.task()));
    }

    private static boolean excludes(ClusterVolume volume, boolean writes, VolumeUsers.User other) {
        return switch (volume.getSpec().getSharing()) {
            case NONE, UNRECOGNIZED -> true;
            case ONEWRITER -> writes && other.writes();
            case READONLY, ALL -> false;
        };
    }

    private static Optional<String> outOfReach(ClusterVolume volume, Node node) {
        var driver = VolumeUsers.driver(node, volume);
        if (driver.isEmpty()) {
            return Optional.of("its driver " + volume.getSpec().getDriver().getName() + " does not run on "
                    + FilterDetails.name(node));
        }
        var here = driver.get().getTopology().getSegmentsMap().entrySet();
        var places = volume.getCreated().getTopologiesList();
        return places.isEmpty()
                        || places.stream()
                                .anyMatch(place ->
                                        here.containsAll(place.getSegmentsMap().entrySet()))
                ? Optional.empty()
                : Optional.of("it cannot be reached from " + FilterDetails.name(node));
    }
}

package dev.muster.manager.state;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Hook;
import dev.muster.api.Kind;
import dev.muster.api.Reachability;
import dev.muster.api.ServiceRevision;
import dev.muster.api.SharedImage;
import dev.muster.api.SharedName;
import dev.muster.api.StorageOperation;
import dev.muster.api.image.ImageReference;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.object.StoredObjects;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the images that the cluster stores itself, and their names. Pure. */
public final class SharedImages {
    /** How long an image is kept after its last use. */
    public static final Duration UNUSED_KEPT = Duration.ofDays(1);

    private SharedImages() {}

    /** The id of a {@link SharedName}, which is the same for all spellings of the name. */
    public static String key(ImageReference name) {
        return name.name() + ":" + name.tag().orElse("latest");
    }

    public static List<SharedImage> all(ClusterState state) {
        return state.objects(Kind.KIND_SHARED_IMAGE).values().stream()
                .map(SharedImage.class::cast)
                .toList();
    }

    public static List<SharedName> names(ClusterState state) {
        return state.objects(Kind.KIND_SHARED_NAME).values().stream()
                .map(SharedName.class::cast)
                .toList();
    }

    public static Optional<SharedImage> withDigest(ClusterState state, String digest) {
        return state.object(new ObjectKey(Kind.KIND_SHARED_IMAGE, digest)).map(SharedImage.class::cast);
    }

    /** A digest in the reference is ignored. */
    public static Optional<SharedName> named(ClusterState state, ImageReference name) {
        return state.object(new ObjectKey(Kind.KIND_SHARED_NAME, key(name))).map(SharedName.class::cast);
    }

    /** The image with the reference's digest or, if it has none, with its name. */
    public static Optional<SharedImage> find(ClusterState state, ImageReference reference) {
        return reference
                .digest()
                .or(() -> named(state, reference).map(SharedName::getDigest))
                .flatMap(digest -> withDigest(state, digest));
    }

    /** The shared images to which a container and its hooks are pinned. */
    public static List<SharedImage> usedBy(ClusterState state, ContainerSpec container) {
        if (state.objects(Kind.KIND_SHARED_IMAGE).isEmpty()) {
            return List.of();
        }
        return pinned(container)
                .flatMap(digest -> withDigest(state, digest).stream())
                .toList();
    }

    /** The revisions whose images a node gets before a storage operation or a failover brings their tasks there. */
    public static List<ServiceRevision> prepared(ClusterState state, String nodeId) {
        var ofOperations = state.operations().values().stream()
                .filter(one -> one.getStep() == StorageOperation.Step.PREPARING
                        && one.getTo().equals(nodeId))
                .flatMap(one -> one.getPreparedList().stream())
                .flatMap(id -> Stream.ofNullable(state.revisions().get(id)));
        return Stream.concat(ofOperations, StandbyNodes.revisions(state, nodeId).stream())
                .toList();
    }

    /** The shared images that a node may read: those of its tasks, and those that it pulls ahead of an update, a move or a migration. */
    public static List<SharedImage> neededOn(ClusterState state, String nodeId) {
        var ofTasks = state.tasksByNode(nodeId).values().stream()
                .filter(task -> !TaskStates.ended(task))
                .flatMap(task -> Stream.concat(
                        Stream.of(state.revision(task)),
                        state.revision(task.getServiceId(), task.getNextRevision()).stream()))
                .map(revision -> revision.getTask().getContainer());
        var ofMoves = prepared(state, nodeId).stream()
                .map(revision -> revision.getTask().getContainer());
        var ofMigrations = Migrations.all(state).stream().flatMap(one -> Migrations.pulledOn(one, nodeId));
        return Stream.of(ofTasks, ofMoves, ofMigrations)
                .flatMap(containers -> containers)
                .flatMap(SharedImages::pinned)
                .distinct()
                .flatMap(digest -> withDigest(state, digest).stream())
                .toList();
    }

    /** For each digest in use, a name that refers to it, or else a kept revision. */
    public static Map<String, ObjectKey> referrers(ClusterState state) {
        var referrers = new HashMap<String, ObjectKey>();
        for (var revision : state.revisions().values()) {
            pinned(revision.getTask().getContainer())
                    .forEach(digest -> referrers.put(digest, ObjectKey.revision(revision.getId())));
        }
        names(state).forEach(name -> referrers.put(name.getDigest(), StoredObjects.key(name)));
        return referrers;
    }

    /** Whether the node is a manager that the leader reaches. */
    public static boolean isUp(ClusterState state, String nodeId) {
        return state.node(nodeId)
                .filter(node -> node.getManagerStatus().getReachability() == Reachability.REACHABILITY_REACHABLE)
                .isPresent();
    }

    private static Stream<String> pinned(ContainerSpec container) {
        return Stream.concat(
                        Stream.of(container.getImage()),
                        container.getHooks().getPreStartList().stream().map(Hook::getImage))
                .filter(image -> image.contains("@"))
                .map(image -> image.substring(image.indexOf('@') + 1))
                .distinct();
    }
}

package dev.muster.manager.state.index;

import com.google.protobuf.Message;
import dev.muster.api.Kind;
import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.TaskSpec;
import dev.muster.api.image.RegistryNames;
import dev.muster.api.volume.ClusterVolumes;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.state.collection.Index;
import dev.muster.manager.state.collection.PersistentMap;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.object.StoredObjects;
import java.util.Collection;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Indexes the names of objects, which services and revisions use which networks, secrets and configs, and which
 * services wait for which. Immutable: {@link #with} gives the index of the next state.
 *
 * @param names the id behind each unique name
 * @param users services by what their current spec refers to
 * @param revisions by what they refer to
 * @param dependents services by the normalized names of the services that they wait for
 */
public record ReferenceIndex(
        PersistentMap<NameKey, String> names,
        Index<ObjectKey, Service> users,
        Index<ObjectKey, ServiceRevision> revisions,
        Index<String, Service> dependents) {
    static final ReferenceIndex EMPTY = new ReferenceIndex(
            PersistentMap.rankedBy(NameKey::rank),
            Index.rankedBy(ObjectKey::rank),
            Index.rankedBy(ObjectKey::rank),
            Index.ofTexts());

    /** Appended to a name to form the upper bound of the key range that holds its earlier versions. */
    private static final String VERSIONS_END = "A";

    /** A name in the form in which names are compared. */
    public record NameKey(Kind kind, String name) implements Comparable<NameKey> {
        public static NameKey of(Kind kind, String name) {
            return new NameKey(kind, Names.key(name));
        }

        private long rank() {
            return ObjectKey.rank(kind, name);
        }

        @Override
        public int compareTo(NameKey other) {
            int byKind = Integer.compare(kind.getNumber(), other.kind.getNumber());
            return byKind != 0 ? byKind : name.compareTo(other.name);
        }
    }

    /** The index after an object was created, changed or deleted. */
    ReferenceIndex with(ObjectKey key, @Nullable Message before, @Nullable Message after) {
        var newNames = names;
        if (before != null && !StoredObjects.uniqueName(before).isEmpty()) {
            newNames = newNames.minus(NameKey.of(key.kind(), StoredObjects.uniqueName(before)));
        }
        if (after != null && !StoredObjects.uniqueName(after).isEmpty()) {
            newNames = newNames.plus(NameKey.of(key.kind(), StoredObjects.uniqueName(after)), key.id());
        }
        var newUsers = users;
        if (before instanceof Service service) {
            for (var used : used(service)) {
                newUsers = newUsers.minus(used, service.getId());
            }
        }
        if (after instanceof Service service) {
            for (var used : used(service)) {
                newUsers = newUsers.plus(used, service.getId(), service);
            }
        }
        return new ReferenceIndex(newNames, newUsers, revisions(before, after), dependents(key.id(), before, after));
    }

    private Index<String, Service> dependents(String id, @Nullable Message before, @Nullable Message after) {
        return before instanceof Service || after instanceof Service
                ? dependents.withAll(id, awaited(before), awaited(after), (Service) after)
                : dependents;
    }

    private static Set<String> awaited(@Nullable Message service) {
        var names = new TreeSet<String>();
        if (service instanceof Service found) {
            found.getSpec().getDependenciesList().forEach(dependency -> names.add(Names.key(dependency.getService())));
        }
        return names;
    }

    private Index<ObjectKey, ServiceRevision> revisions(@Nullable Message before, @Nullable Message after) {
        var changed = revisions;
        if (before instanceof ServiceRevision revision) {
            for (var used : used(revision.getTask())) {
                changed = changed.minus(used, revision.getId());
            }
        }
        if (after instanceof ServiceRevision revision) {
            for (var used : used(revision.getTask())) {
                changed = changed.plus(used, revision.getId(), revision);
            }
        }
        return changed;
    }

    /** The ids of the secrets or configs that are earlier versions under this name. */
    public Collection<String> earlierVersions(Kind kind, String name) {
        return names.subMap(
                        NameKey.of(kind, Names.withoutVersion(name) + "@"),
                        new NameKey(kind, Names.key(Names.withoutVersion(name)) + VERSIONS_END))
                .values();
    }

    /** What the service refers to, its registry, and its volumes and host directories with data, which are no stored objects. */
    private static SortedSet<ObjectKey> used(Service service) {
        var keys = used(service.getSpec().getTask());
        ServiceMounts.of(service).stream()
                .filter(mount -> mount.getType() == Mount.Type.VOLUME || ServiceMounts.holdsData(mount))
                .forEach(mount -> add(keys, Kind.KIND_VOLUME, ServiceMounts.source(mount)));
        return keys;
    }

    /** What the spec refers to, the registry of its image, and the sources of its cluster mounts, which need not exist. */
    private static SortedSet<ObjectKey> used(TaskSpec task) {
        var keys = references(task);
        RegistryNames.ofImage(task.getContainer().getImage())
                .map(ObjectKey::registry)
                .ifPresent(key -> keys.add(key));
        for (var step : task.getContainer().getHooks().getPreStartList()) {
            RegistryNames.ofImage(step.getImage()).map(ObjectKey::registry).ifPresent(key -> keys.add(key));
        }
        ClusterVolumes.mounts(task).forEach(mount -> add(keys, Kind.KIND_CLUSTER_VOLUME, mount.getSource()));
        return keys;
    }

    /** The networks, secrets and configs that the service's current spec names. */
    public static SortedSet<ObjectKey> references(Service service) {
        return references(service.getSpec().getTask());
    }

    private static SortedSet<ObjectKey> references(TaskSpec task) {
        var keys = new TreeSet<ObjectKey>();
        task.getNetworksList().forEach(network -> add(keys, Kind.KIND_NETWORK, network.getTarget()));
        task.getContainer().getSecretsList().forEach(secret -> add(keys, Kind.KIND_SECRET, secret.getSecretId()));
        task.getContainer().getConfigsList().forEach(config -> add(keys, Kind.KIND_CONFIG, config.getConfigId()));
        return keys;
    }

    private static void add(SortedSet<ObjectKey> keys, Kind kind, String id) {
        if (!id.isEmpty()) {
            keys.add(new ObjectKey(kind, id));
        }
    }
}

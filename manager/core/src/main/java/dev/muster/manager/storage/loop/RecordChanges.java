package dev.muster.manager.storage.loop;

import dev.muster.api.ChangeSet;
import dev.muster.api.StorageOperation;
import dev.muster.api.Volume;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.storage.Operations;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The records as one pass of {@link RecordReconciler} leaves them. One thread. */
final class RecordChanges {
    private final ClusterState state;
    private final Instant now;
    private final String origin;
    private final Set<String> busy;
    /** By id; empty if it is deleted. */
    private final Map<String, Optional<Volume>> changed = new TreeMap<>();

    RecordChanges(ClusterState state, Instant now, String origin) {
        this.state = state;
        this.now = now;
        this.origin = origin;
        this.busy = state.operations().values().stream()
                .filter(one -> !StorageOperations.ended(one)
                        && one.getType() != StorageOperation.Type.RETIRE
                        && one.getType() != StorageOperation.Type.PRUNE)
                .flatMap(Operations::volumeIds)
                .collect(Collectors.toSet());
    }

    /** Whether an operation relies on the record's home and version. */
    boolean isBusy(String id) {
        return busy.contains(id);
    }

    Optional<Volume> get(String id) {
        return changed.getOrDefault(id, Optional.ofNullable(state.volumes().get(id)));
    }

    void put(Volume volume) {
        changed.put(volume.getId(), Optional.of(volume));
    }

    void delete(String id) {
        changed.put(id, Optional.empty());
    }

    /** One for each name, so that a slot never owns two volumes of that name, or none in between. */
    List<ChangeSet> changeSets() {
        var byName = new TreeMap<String, ChangeSetBuilder>();
        changed.forEach((id, after) -> {
            var before = Optional.ofNullable(state.volumes().get(id));
            if (!before.equals(after)) {
                write(
                        byName.computeIfAbsent(VolumeRecords.nameIn(id), _ -> new ChangeSetBuilder(now, origin)),
                        before,
                        after);
            }
        });
        return byName.values().stream().map(ChangeSetBuilder::build).toList();
    }

    private void write(ChangeSetBuilder changes, Optional<Volume> before, Optional<Volume> after) {
        if (after.isEmpty()) {
            changes.delete(before.orElseThrow());
            return;
        }
        var volume = after.get();
        changes.createOrUpdate(volume.toBuilder()
                .setMeta(before.orElse(Volume.getDefaultInstance()).getMeta())
                .build());
        var found = state.volumeIndex().reported(volume.getName(), volume.getHome());
        if (found.hasMeta()) {
            // Its tombstone may be on the way.
            changes.require(found);
        }
    }
}

package dev.muster.manager.state;

import com.google.protobuf.Message;
import dev.muster.api.AuditEntry;
import dev.muster.api.Change;
import dev.muster.api.ChangeSet;
import dev.muster.api.Kind;
import dev.muster.api.Meta;
import dev.muster.api.Requirement;
import dev.muster.manager.state.index.StateIndexes;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.object.StoredObjects;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Applies one change set to a draft and finds every reason against it: first what it requires, then each change against
 * the draft as the changes before left it, then, on the whole draft, that no object refers to a missing one. One
 * thread, used once.
 */
final class ChangeSetCheck {
    /** The most reasons that are kept: more would not help, and they are sent back to the proposer. */
    private static final int MAX_REASONS = 16;

    /**
     * How many audit entries of actions are kept. This is part of the cluster's rules, since all managers have to keep the same
     * entries.
     */
    static final int AUDIT_ENTRIES = 5000;

    /** The same for each of the other categories. */
    static final int OTHER_AUDIT_ENTRIES = 1000;

    private final ClusterState before;
    private final ChangeSet changeSet;
    private final long version;
    private final List<Rejection> reasons = new ArrayList<>();
    private final Map<ObjectKey, Written> written = new LinkedHashMap<>();
    private ClusterState draft;

    /**
     * The effect of the change set on one object.
     *
     * @param before null if it creates it
     * @param after null if it deletes it
     */
    private record Written(
            @Nullable Message before, @Nullable Message after) {}

    ChangeSetCheck(ClusterState before, ChangeSet changeSet) {
        this.before = before;
        this.changeSet = changeSet;
        this.version = before.version() + 1;
        this.draft = before;
    }

    /** The reasons against it; empty if it is acceptable. */
    List<Rejection> run() {
        changeSet.getRequiresList().forEach(this::require);
        if (reasons.isEmpty()) {
            changeSet.getChangesList().forEach(this::change);
        }
        if (reasons.isEmpty()) {
            written.forEach((key, objects) ->
                    ReferenceRules.check(draft, key, objects.before(), objects.after(), this::reject));
        }
        if (reasons.isEmpty() && changeSet.hasAudit() && UpgradeGate.keepsAudit(before)) {
            keepAudit();
        }
        return List.copyOf(reasons);
    }

    /** The ids of audit entries grow with the state's version, which no two change sets share. */
    private void keepAudit() {
        var entry = changeSet.getAudit().toBuilder()
                .setId(String.format(Locale.ROOT, "%020d", version))
                .setMeta(Meta.newBuilder()
                        .setVersion(version)
                        .setCreatedAt(changeSet.getAt())
                        .setUpdatedAt(changeSet.getAt()))
                .build();
        write(StoredObjects.key(entry), null, entry);
        int limit = entry.getCategory() == AuditEntry.Category.ACTION ? AUDIT_ENTRIES : OTHER_AUDIT_ENTRIES;
        var alike = draft.indexes.auditByGroup().at(StateIndexes.auditGroup(entry));
        alike.values().stream()
                .limit(Math.max(0, alike.size() - limit))
                .forEach(oldest -> write(StoredObjects.key(oldest), oldest, null));
    }

    /** The state with the change set in it; only if there are no reasons against it. */
    ClusterState after() {
        return draft.withVersion(version);
    }

    /** Notes what it has written. */
    void touch(Touched.Collector touched) {
        written.forEach((key, objects) -> touched.add(key, objects.before(), objects.after()));
    }

    private void require(Requirement requirement) {
        var key = new ObjectKey(requirement.getKind(), requirement.getId());
        var object = before.object(key);
        if (requirement.getAbsent()) {
            if (object.isPresent()) {
                reject(new Rejection.RequirementFailed(key, "exists"));
            }
        } else if (object.isEmpty()) {
            reject(new Rejection.RequirementFailed(key, "does not exist"));
        } else if (requirement.getVersion() != 0) {
            long stored = StoredObjects.meta(object.get()).getVersion();
            if (stored != requirement.getVersion()) {
                reject(new Rejection.RequirementFailed(
                        key, "was read at version " + requirement.getVersion() + " and is at " + stored));
            }
        }
    }

    private void change(Change change) {
        switch (change.getAction()) {
            case CREATE -> create(StoredObjects.unwrap(change.getObject()));
            case UPDATE -> update(StoredObjects.unwrap(change.getObject()));
            case DELETE -> delete(new ObjectKey(change.getKind(), change.getId()), change.getVersion());
            case UNRECOGNIZED ->
                throw new UnreadableLogException("a change has an action that is unknown here: "
                        + change.getActionValue() + ": run a newer version");
        }
    }

    private void create(Message object) {
        var key = StoredObjects.key(object);
        if (draft.contains(key)) {
            reject(new Rejection.AlreadyExists(key));
            return;
        }
        if (key.kind() == Kind.KIND_AUDIT) {
            reject(new Rejection.Illegal(key, "an audit entry is written only with its change"));
            return;
        }
        if (key.kind() == Kind.KIND_CLUSTER && draft.cluster().isPresent()) {
            reject(new Rejection.Illegal(key, "there is a cluster already"));
            return;
        }
        if (nameIsFree(key, object) && permitted(key, TransitionRules.onCreate(object))) {
            write(
                    key,
                    null,
                    StoredObjects.withMeta(
                            object,
                            Meta.newBuilder()
                                    .setVersion(version)
                                    .setCreatedAt(changeSet.getAt())
                                    .setUpdatedAt(changeSet.getAt())
                                    .build()));
        }
    }

    private void update(Message object) {
        var key = StoredObjects.key(object);
        var stored = stored(key, StoredObjects.meta(object).getVersion());
        if (stored != null && nameIsFree(key, object) && permitted(key, TransitionRules.onUpdate(stored, object))) {
            write(
                    key,
                    stored,
                    StoredObjects.withMeta(
                            object,
                            Meta.newBuilder()
                                    .setVersion(version)
                                    .setCreatedAt(StoredObjects.meta(stored).getCreatedAt())
                                    .setUpdatedAt(changeSet.getAt())
                                    .build()));
        }
    }

    private void delete(ObjectKey key, long readVersion) {
        var stored = stored(key, readVersion);
        if (stored == null) {
            return;
        }
        if (key.kind() == Kind.KIND_CLUSTER || key.kind() == Kind.KIND_AUDIT) {
            var what = key.kind() == Kind.KIND_CLUSTER ? "the cluster" : "an audit entry";
            reject(new Rejection.Illegal(key, what + " cannot be deleted"));
            return;
        }
        write(key, stored, null);
    }

    /** The stored object, if it still has the version that was read. */
    private @Nullable Message stored(ObjectKey key, long readVersion) {
        var stored = draft.object(key);
        if (stored.isEmpty()) {
            reject(new Rejection.Missing(key));
            return null;
        }
        // An object that this change set has already written has the new version, so a second change to it cannot name
        // the version that it read.
        long storedVersion = StoredObjects.meta(stored.get()).getVersion();
        if (storedVersion != readVersion) {
            reject(new Rejection.VersionConflict(key, readVersion, storedVersion));
            return null;
        }
        return stored.get();
    }

    private boolean nameIsFree(ObjectKey key, Message object) {
        var name = StoredObjects.uniqueName(object);
        var holder = name.isEmpty() ? null : draft.idNamed(key.kind(), name).orElse(null);
        if (holder == null || holder.equals(key.id())) {
            return true;
        }
        reject(new Rejection.NameTaken(key.kind(), name, holder));
        return false;
    }

    private boolean permitted(ObjectKey key, @Nullable String brokenRule) {
        if (brokenRule != null) {
            reject(new Rejection.Illegal(key, brokenRule));
        }
        return brokenRule == null;
    }

    private void write(ObjectKey key, @Nullable Message stored, @Nullable Message object) {
        draft = draft.with(key, stored, object);
        written.merge(key, new Written(stored, object), (first, last) -> new Written(first.before(), last.after()));
    }

    private void reject(Rejection reason) {
        if (reasons.size() < MAX_REASONS) {
            reasons.add(reason);
        }
    }
}

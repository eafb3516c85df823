package dev.muster.manager.state;

import com.google.protobuf.Message;
import dev.muster.api.Actor;
import dev.muster.api.AuditEntry;
import dev.muster.api.AuditSubject;
import dev.muster.api.AuditText;
import dev.muster.api.Change;
import dev.muster.api.ChangeSet;
import dev.muster.api.Kind;
import dev.muster.api.Requirement;
import dev.muster.api.Service;
import dev.muster.api.Timestamps;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.object.StoredObjects;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes a change set: all of it happens or nothing does. Objects to update or delete are given as they were read (with
 * changed content, for updates), so that their meta names the version read. Several changes to one object become one:
 * the last content wins, the first version read stays. One thread.
 */
public final class ChangeSetBuilder {
    /** The actor of automatic acts. */
    public static final Actor MANAGERS = Actor.newBuilder().setName("muster").build();

    private final Instant at;
    private final String origin;
    private final Optional<Actor> actor;
    private Optional<AuditEntry> audit = Optional.empty();
    private Optional<String> remark = Optional.empty();
    private final Map<ObjectKey, Change> changes = new LinkedHashMap<>();
    private final Map<ObjectKey, Requirement> requirements = new LinkedHashMap<>();

    /**
     * @param at the time that is stamped on what changes: the reducer has no clock
     * @param origin the loop or call that proposes, for explanations
     */
    public ChangeSetBuilder(Instant at, String origin) {
        this(at, origin, Optional.empty());
    }

    /** The same for a change that somebody asked for. */
    public ChangeSetBuilder(Instant at, String origin, Optional<Actor> actor) {
        this.at = at;
        this.origin = origin;
        this.actor = actor;
    }

    /** The time that is stamped on what changes. */
    public Instant at() {
        return at;
    }

    /** The user who asked for it; empty if the cluster makes it by itself. */
    public Optional<Actor> actor() {
        return actor;
    }

    /** Adds an audit entry, which is stored if the change is accepted. */
    public ChangeSetBuilder audit(AuditEntry entry) {
        audit = Optional.of(entry);
        return this;
    }

    /** Puts something that the changed objects do not show first in the audit entry of a user's request. */
    public ChangeSetBuilder remark(String text) {
        remark = Optional.of(text);
        return this;
    }

    public Optional<String> remark() {
        return remark;
    }

    /** Records that the managers do this to a service by themselves, and why. */
    public ChangeSetBuilder automatic(String action, Service service, String reason) {
        return audit(AuditEntry.newBuilder()
                .setCategory(AuditEntry.Category.AUTOMATIC)
                .setActor(MANAGERS)
                .setAction(action)
                .addSubjects(AuditSubject.newBuilder()
                        .setKind(Kind.KIND_SERVICE)
                        .setId(service.getId())
                        .setName(service.getSpec().getAnnotations().getName()))
                .setDetail(AuditText.shortened(reason))
                .build());
    }

    /** Adds a new object. Its meta is filled in by the reducer. */
    public ChangeSetBuilder create(Message object) {
        var key = StoredObjects.key(object);
        var earlier = changes.get(key);
        if (earlier != null) {
            throw new IllegalStateException(key + " is in the change set already: " + earlier.getAction());
        }
        return put(key, Change.Action.CREATE, object);
    }

    /** Replaces an object that was read from the state. */
    public ChangeSetBuilder update(Message object) {
        var key = StoredObjects.key(object);
        var earlier = changes.get(key);
        if (earlier == null) {
            return put(key, Change.Action.UPDATE, object);
        }
        if (earlier.getAction() == Change.Action.DELETE) {
            throw new IllegalStateException(key + " is deleted by the same change set");
        }
        var meta = StoredObjects.meta(StoredObjects.unwrap(earlier.getObject()));
        return put(key, earlier.getAction(), StoredObjects.withMeta(object, meta));
    }

    /** Creates an object that has no version yet, and updates one that has. */
    public ChangeSetBuilder createOrUpdate(Message object) {
        return StoredObjects.meta(object).getVersion() == 0 ? create(object) : update(object);
    }

    /** Removes an object that was read from the state. */
    public ChangeSetBuilder delete(Message object) {
        var key = StoredObjects.key(object);
        var earlier = changes.get(key);
        if (earlier != null && earlier.getAction() == Change.Action.CREATE) {
            changes.remove(key);
            return this;
        }
        long version = earlier == null || earlier.getAction() == Change.Action.DELETE
                ? StoredObjects.meta(object).getVersion()
                : StoredObjects.meta(StoredObjects.unwrap(earlier.getObject())).getVersion();
        changes.put(
                key,
                Change.newBuilder()
                        .setAction(Change.Action.DELETE)
                        .setKind(key.kind())
                        .setId(key.id())
                        .setVersion(version)
                        .build());
        return this;
    }

    /** Relies on the object being exactly as it was read, without writing it. */
    public ChangeSetBuilder require(Message object) {
        return require(
                StoredObjects.key(object),
                requirement -> requirement.setVersion(StoredObjects.meta(object).getVersion()));
    }

    /** Relies on there being such an object, whatever is in it. */
    public ChangeSetBuilder requireExists(ObjectKey key) {
        return require(key, requirement -> {});
    }

    /** Relies on there being no such object. */
    public ChangeSetBuilder requireAbsent(ObjectKey key) {
        return require(key, requirement -> requirement.setAbsent(true));
    }

    /** Whether it changes nothing: proposing it would be pointless. */
    public boolean isEmpty() {
        return changes.isEmpty();
    }

    /** Whether it creates, updates or deletes an object of the kind. */
    public boolean writes(Kind kind) {
        return changes.keySet().stream().anyMatch(key -> key.kind() == kind);
    }

    /** The state on which it was decided, as if it had been accepted. Checks nothing, and objects keep their meta. */
    public ClusterState appliedTo(ClusterState state) {
        var draft = state;
        for (var entry : changes.entrySet()) {
            var change = entry.getValue();
            draft = draft.with(entry.getKey(), change.hasObject() ? StoredObjects.unwrap(change.getObject()) : null);
        }
        return draft;
    }

    /** Objects written. */
    public int size() {
        return changes.size();
    }

    public ChangeSet build() {
        var changeSet = ChangeSet.newBuilder()
                .addAllChanges(changes.values())
                .addAllRequires(requirements.values())
                .setAt(Timestamps.of(at))
                .setOrigin(origin);
        actor.ifPresent(changeSet::setActor);
        audit.ifPresent(changeSet::setAudit);
        return changeSet.build();
    }

    private ChangeSetBuilder put(ObjectKey key, Change.Action action, Message object) {
        changes.put(
                key,
                Change.newBuilder()
                        .setAction(action)
                        .setObject(StoredObjects.wrap(object))
                        .build());
        return this;
    }

    private ChangeSetBuilder require(ObjectKey key, Consumer<Requirement.Builder> condition) {
        var requirement = Requirement.newBuilder().setKind(key.kind()).setId(key.id());
        condition.accept(requirement);
        requirements.put(key, requirement.build());
        return this;
    }
}

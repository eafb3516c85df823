package dev.muster.manager.state.write;

import dev.muster.api.Actor;
import dev.muster.api.AuditEntry;
import dev.muster.api.AuditSubject;
import dev.muster.api.AuditText;
import dev.muster.api.Change;
import dev.muster.api.ChangeSet;
import dev.muster.api.ClusterLogin;
import dev.muster.api.ClusterVolume;
import dev.muster.api.DeployRecord;
import dev.muster.api.FollowedStack;
import dev.muster.api.Kind;
import dev.muster.api.Migration;
import dev.muster.api.Names;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.SharedImage;
import dev.muster.api.SharedName;
import dev.muster.api.Stack;
import dev.muster.api.StorageOperation;
import dev.muster.api.Task;
import dev.muster.api.Volume;
import dev.muster.api.image.ImageReference;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.StoredObjects;
import dev.muster.manager.state.query.SlotNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Makes the audit entry for a requested change: names, ids and what has changed, never contents. Pure. */
final class AuditEntries {
    /** A stack may have hundreds of services: the first ones tell which stack it was. */
    private static final int MAX_SUBJECTS = 16;

    /** Kinds that follow from users' actions. Users name a task only to replace it. */
    private static final Set<Kind> CONSEQUENCES = Set.of(Kind.KIND_TASK, Kind.KIND_REVISION, Kind.KIND_DEPLOY);

    private static final Set<String> SESSIONS = Set.of("Login", "Logout", "ChangePassword");

    private AuditEntries() {}

    /** @param state the state that was read; it has the names of the deleted objects */
    static AuditEntry of(Actor actor, ChangeSet changeSet, Optional<String> remark, ClusterState state) {
        var entry = AuditEntry.newBuilder().setActor(actor).setAction(changeSet.getOrigin());
        var changes = changeSet.getChangesList().stream()
                .filter(change ->
                        !CONSEQUENCES.contains(StoredObjects.changed(change).kind())
                                || Set.of("ReplaceTask", "DismissProblem").contains(changeSet.getOrigin()))
                .filter(change -> !change.getObject().hasSharedImage())
                .filter(change -> changeSet.getChangesCount() == 1 || !changesOnlyLosses(change, state))
                .limit(MAX_SUBJECTS)
                .toList();
        var details = new ArrayList<>(remark.stream().toList());
        long operations = changes.stream()
                .filter(change -> StoredObjects.changed(change).kind() == Kind.KIND_OPERATION)
                .count();
        for (var change : changes) {
            var subject = subject(change, state);
            entry.addSubjects(subject);
            var detail = change.hasObject()
                    ? ChangeDetail.of(
                            state,
                            state.object(StoredObjects.changed(change)),
                            StoredObjects.unwrap(change.getObject()))
                    : List.<String>of();
            if (!detail.isEmpty()) {
                // The title of an operation already names its volumes.
                boolean ambiguous = (subject.getKind() == Kind.KIND_OPERATION ? operations : changes.size()) > 1;
                details.add((ambiguous ? subject.getName() + ": " : "") + String.join(", ", detail));
            }
        }
        return categorized(
                entry.setDetail(AuditText.shortened(String.join("; ", details))).build());
    }

    private static boolean changesOnlyLosses(Change change, ClusterState state) {
        var cluster = change.getObject().getCluster();
        return change.getObject().hasCluster()
                && state.cluster()
                        .filter(old -> !old.getUnseenLossesList().equals(cluster.getUnseenLossesList()))
                        .filter(old -> old.toBuilder()
                                .clearUnseenLosses()
                                .build()
                                .equals(cluster.toBuilder().clearUnseenLosses().build()))
                        .isPresent();
    }

    /** Every viewer can sign in and out and change a password, so these entries must not displace others. */
    static AuditEntry categorized(AuditEntry entry) {
        return SESSIONS.contains(entry.getAction())
                ? entry.toBuilder().setCategory(AuditEntry.Category.SESSION).build()
                : entry;
    }

    private static AuditSubject subject(Change change, ClusterState state) {
        var key = StoredObjects.changed(change);
        if (change.getObject().hasCluster() && state.cluster().isPresent()) {
            var clients = ChangeDetail.clients(
                    state.cluster().get(), change.getObject().getCluster());
            if (!clients.isEmpty()) {
                return named("client", clients.getFirst().getName());
            }
            var sessions = change.getObject().getCluster().getDashboard().getSessionsList();
            if (!sessions.isEmpty()
                    && !sessions.equals(state.cluster().get().getDashboard().getSessionsList())) {
                return user(sessions.getLast().getName());
            }
            var ended = change.getObject().getCluster().getDashboard().getEndedList();
            if (!ended.isEmpty()
                    && !ended.equals(state.cluster().get().getDashboard().getEndedList())) {
                return user(ended.getLast().getName());
            }
        }
        var object = change.hasObject()
                ? StoredObjects.unwrap(change.getObject())
                : state.object(key).orElse(AuditSubject.getDefaultInstance());
        var name = switch (object) {
            // These have given up their unique names when they are to be removed.
            case Service service -> Names.of(service);
            case Network network -> Names.of(network);
            case Node node -> node.getDescription().getHostname();
            case Task task -> SlotNames.of(state, task);
            case Stack stack -> stack.getId();
            case FollowedStack stack -> stack.getId();
            case DeployRecord deploy -> deploy.getId();
            case Volume volume -> volume.getId();
            case Migration migration -> migration.getId();
            case ClusterVolume volume -> volume.getId();
            case StorageOperation operation ->
                StorageOperations.title(
                        operation,
                        id -> state.node(id)
                                .map(node -> node.getDescription().getHostname())
                                .orElse(id));
            case SharedName shared -> ImageReference.familiar(shared.getId());
            case SharedImage image -> image.getId();
            case ClusterLogin login -> login.getId();
            default -> StoredObjects.uniqueName(object);
        };
        return AuditSubject.newBuilder()
                .setKind(key.kind())
                .setId(key.id())
                .setName(name)
                .build();
    }

    private static AuditSubject user(String inSession) {
        return named("user", inSession.isEmpty() ? "root" : inSession);
    }

    private static AuditSubject named(String type, String name) {
        return AuditSubject.newBuilder().setType(type).setName(name).build();
    }
}

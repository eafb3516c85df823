package dev.muster.manager.state;

import com.google.protobuf.Message;
import dev.muster.api.Ids;
import dev.muster.api.Kind;
import dev.muster.api.Network;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.index.ReferenceIndex;
import dev.muster.manager.state.object.ObjectKey;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The rules that must hold between objects after a change set: no object refers to a missing one, so that no loop ever
 * meets a dangling id. Checked for each object that the change set wrote, on the whole draft, so the order of changes
 * does not matter.
 */
final class ReferenceRules {
    private ReferenceRules() {}

    /**
     * Checks one object.
     *
     * @param before the object before the change set; null if it is new
     * @param after the object in the draft; null if it was deleted
     */
    static void check(
            ClusterState draft,
            ObjectKey key,
            @Nullable Message before,
            @Nullable Message after,
            Consumer<Rejection> reject) {
        switch (after) {
            case null -> deleted(draft, key, reject);
            case Service service -> service(draft, key, service, reject);
            case ServiceRevision revision -> exists(draft, key, ObjectKey.service(revision.getServiceId()), reject);
            case Task task -> task(draft, key, before == null, task, reject);
            case Network network -> {
                if (network.getPendingDelete()) {
                    usedByStayingService(draft, key, reject);
                }
            }
            default -> {}
        }
    }

    private static void service(ClusterState draft, ObjectKey key, Service service, Consumer<Rejection> reject) {
        exists(draft, key, ObjectKey.revision(Ids.revision(service.getId(), service.getRevision())), reject);
        if (service.getPreviousRevision() != 0) {
            exists(
                    draft,
                    key,
                    ObjectKey.revision(Ids.revision(service.getId(), service.getPreviousRevision())),
                    reject);
        }
        if (service.getPendingDelete()) {
            return;
        }
        for (var used : ReferenceIndex.references(service)) {
            boolean leaving = used.kind() == Kind.KIND_NETWORK
                    && draft.network(used.id()).map(Network::getPendingDelete).orElse(false);
            if (leaving || !draft.contains(used)) {
                reject.accept(new Rejection.MissingReference(key, used));
            }
        }
    }

    private static void task(
            ClusterState draft, ObjectKey key, boolean created, Task task, Consumer<Rejection> reject) {
        var serviceKey = ObjectKey.service(task.getServiceId());
        if (created
                && draft.service(task.getServiceId())
                        .map(Service::getPendingDelete)
                        .orElse(true)) {
            reject.accept(new Rejection.MissingReference(key, serviceKey));
        } else {
            exists(draft, key, serviceKey, reject);
        }
        exists(draft, key, ObjectKey.revision(Ids.revision(task)), reject);
        if (TaskStates.ended(task)) {
            return;
        }
        if (!task.getNodeId().isEmpty()) {
            exists(draft, key, ObjectKey.node(task.getNodeId()), reject);
        }
        task.getNetworksList()
                .forEach(attachment -> exists(draft, key, ObjectKey.network(attachment.getNetworkId()), reject));
    }

    private static void deleted(ClusterState draft, ObjectKey key, Consumer<Rejection> reject) {
        var id = key.id();
        switch (key.kind()) {
            case KIND_SERVICE -> {
                draft.tasksByService(id).stream()
                        .findFirst()
                        .ifPresent(task -> reject.accept(new Rejection.InUse(key, ObjectKey.task(task.getId()))));
                draft.revisions(id).keySet().stream()
                        .findFirst()
                        .ifPresent(revision -> reject.accept(new Rejection.InUse(key, ObjectKey.revision(revision))));
            }
            case KIND_REVISION -> revisionDeleted(draft, key, reject);
            case KIND_NETWORK -> {
                draft.servicesUsing(key).keySet().stream()
                        .findFirst()
                        .ifPresent(service -> reject.accept(new Rejection.InUse(key, ObjectKey.service(service))));
                draft.tasksByNetwork(id).keySet().stream()
                        .findFirst()
                        .ifPresent(task -> reject.accept(new Rejection.InUse(key, ObjectKey.task(task))));
            }
            case KIND_SECRET, KIND_CONFIG -> usedByStayingService(draft, key, reject);
            case KIND_NODE ->
                draft.tasksByNode(id).values().stream()
                        .filter(task -> !TaskStates.ended(task))
                        .findFirst()
                        .ifPresent(task -> reject.accept(new Rejection.InUse(key, ObjectKey.task(task.getId()))));
            case KIND_SHARED_IMAGE ->
                Optional.ofNullable(SharedImages.referrers(draft).get(id))
                        .ifPresent(user -> reject.accept(new Rejection.InUse(key, user)));
            case KIND_TASK,
                    KIND_CLUSTER,
                    KIND_VOLUME,
                    KIND_REPORTED_VOLUME,
                    KIND_DATA_PLACE,
                    KIND_AUDIT,
                    KIND_USER,
                    KIND_STACK,
                    KIND_REGISTRY,
                    KIND_OPERATION,
                    KIND_CLUSTER_VOLUME,
                    KIND_CERTIFICATE,
                    KIND_ISSUER,
                    KIND_FOLLOWED_STACK,
                    KIND_DEPLOY,
                    KIND_SHARED_NAME,
                    KIND_MIGRATION,
                    KIND_UNSPECIFIED,
                    UNRECOGNIZED -> {}
        }
    }

    private static void revisionDeleted(ClusterState draft, ObjectKey key, Consumer<Rejection> reject) {
        var id = key.id();
        var serviceId = id.substring(0, id.lastIndexOf('.'));
        if (draft.taskQueries().tasksOfRevision(id) > 0) {
            draft.tasksByService(serviceId).stream()
                    .filter(task -> Ids.revision(task).equals(id))
                    .findFirst()
                    .ifPresent(task -> reject.accept(new Rejection.InUse(key, ObjectKey.task(task.getId()))));
        }
        draft.service(serviceId)
                .filter(service -> id.equals(Ids.revision(serviceId, service.getRevision()))
                        || id.equals(Ids.revision(serviceId, service.getPreviousRevision())))
                .ifPresent(service -> reject.accept(new Rejection.InUse(key, ObjectKey.service(serviceId))));
    }

    private static void usedByStayingService(ClusterState draft, ObjectKey key, Consumer<Rejection> reject) {
        draft.servicesUsing(key).values().stream()
                .filter(service -> !service.getPendingDelete())
                .findFirst()
                .ifPresent(service -> reject.accept(new Rejection.InUse(key, ObjectKey.service(service.getId()))));
    }

    private static void exists(ClusterState draft, ObjectKey from, ObjectKey to, Consumer<Rejection> reject) {
        if (!draft.contains(to)) {
            reject.accept(new Rejection.MissingReference(from, to));
        }
    }
}

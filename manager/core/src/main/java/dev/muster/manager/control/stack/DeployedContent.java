package dev.muster.manager.control.stack;

import dev.muster.api.DeployRecord;
import dev.muster.api.Names;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Timestamps;
import dev.muster.manager.control.payload.Payload;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.control.service.EarlierContent;
import dev.muster.manager.control.service.UsedPayload;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.StoredObjects;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a service had in an earlier deploy, beside the stack's own secrets and configs: its image, and versions of
 * external ones. The deploy has only their names, and the service's revision has the versions. Pure.
 */
record DeployedContent(ClusterState state, DeployRecord deploy, ServiceSpec spec) {
    /** @param current whether external secrets and configs are to have their newest versions */
    EarlierContent content(boolean current) {
        return new EarlierContent(state, UsedPayload.withIds(spec, used -> current || isOwn(used) ? "" : idThen(used)));
    }

    List<String> gone() {
        var unknown = UsedPayload.of(spec).stream()
                .filter(used -> !isOwn(used) && idThen(used).isEmpty() && hasChanged(used))
                .map(used -> used.title() + " has changed, and the version that " + Names.of(spec)
                        + " had is no longer known");
        return Stream.concat(content(false).gone().stream(), unknown).toList();
    }

    /** Whether the rollback gives the name its earlier content. */
    private boolean isOwn(UsedPayload used) {
        return deploy.getPayloadsList().stream()
                        .anyMatch(one -> one.getKind() == used.kind() && sameName(one.getName(), used))
                && used.newest(state).stream()
                        .allMatch(newest -> StackCheck.in(deploy.getStack(), new Payload(newest).annotations()));
    }

    private String idThen(UsedPayload used) {
        return revision().stream()
                .flatMap(revision -> UsedPayload.of(revision.getTask().getContainer()).stream())
                .filter(then -> then.kind() == used.kind() && sameName(then.name(), used))
                .findFirst()
                .orElse(used)
                .id();
    }

    private Optional<ServiceRevision> revision() {
        return deploy.getServicesList().stream()
                .filter(part -> part.getName().equals(Names.of(spec)))
                .findFirst()
                .flatMap(part -> state.revision(part.getId(), part.getRevision()));
    }

    private boolean hasChanged(UsedPayload used) {
        var deployedAt = Timestamps.instant(deploy.getMeta().getCreatedAt());
        return !Names.isEarlierVersion(used.name())
                && used.newest(state)
                        .map(newest ->
                                Timestamps.instant(StoredObjects.meta(newest).getUpdatedAt()))
                        .filter(deployedAt::isBefore)
                        .isPresent();
    }

    private static boolean sameName(String name, UsedPayload used) {
        return Names.key(name).equals(Names.key(used.name()));
    }
}

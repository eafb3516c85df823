package dev.muster.manager.orchestrator.reaper;

import com.google.protobuf.Message;
import dev.muster.api.ChangeSet;
import dev.muster.api.Config;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.Secret;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.object.StoredObjects;
import dev.muster.manager.state.query.StackDeploys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Deletes earlier versions of secrets and configs that nothing needs any more: no kept revision of a service has them,
 * and no deploy in the history of their stack. Once a user has removed the name, only the revisions in use keep them. The
 * current version of each name stays, used or not, because a user created it.
 */
public final class VersionReconciler implements ControlLoop {
    @Override
    public String name() {
        return "versions";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var changeSets = new ArrayList<ChangeSet>();
        for (var object : candidates(state, touched)) {
            if (isUnused(state, object)) {
                // A separate change set, so that a service that starts to use this version at the same time blocks only
                // this deletion.
                changeSets.add(new ChangeSetBuilder(now, name()).delete(object).build());
            }
        }
        return Decision.propose(changeSets);
    }

    /** All secrets and configs or, if only tasks have changed, those that the revisions of their services name. */
    private static Collection<Message> candidates(ClusterState state, Touched touched) {
        if (touched.touches(Kind.KIND_REVISION)
                || touched.touches(Kind.KIND_SERVICE)
                || touched.touches(Kind.KIND_DEPLOY)
                || touched.touches(Kind.KIND_SECRET)
                || touched.touches(Kind.KIND_CONFIG)) {
            return Stream.of(Kind.KIND_SECRET, Kind.KIND_CONFIG)
                    .flatMap(kind -> state.objects(kind).values().stream())
                    .toList();
        }
        return touched.services().stream()
                .flatMap(service -> state.revisions(service).values().stream())
                .map(revision -> revision.getTask().getContainer())
                .flatMap(container -> Stream.concat(
                        container.getSecretsList().stream().map(used -> ObjectKey.secret(used.getSecretId())),
                        container.getConfigsList().stream().map(used -> ObjectKey.config(used.getConfigId()))))
                .distinct()
                .map(state::object)
                .flatMap(Optional::stream)
                .toList();
    }

    private static boolean isUnused(ClusterState state, Message object) {
        if (!Names.isEarlierVersion(StoredObjects.uniqueName(object))) {
            return false;
        }
        ObjectKey key = StoredObjects.key(object);
        var annotations = object instanceof Secret secret
                ? secret.getSpec().getAnnotations()
                : ((Config) object).getSpec().getAnnotations();
        boolean named = state.idNamed(key.kind(), Names.withoutVersion(annotations.getName()))
                .isPresent();
        return state.servicesUsing(key).isEmpty()
                && !StackDeploys.keep(state, annotations, key.id())
                && state.revisionsUsing(key).values().stream()
                        .noneMatch(revision -> state.service(revision.getServiceId())
                                .filter(service -> named || RevisionRetention.inUse(state, service, revision))
                                .isPresent());
    }
}

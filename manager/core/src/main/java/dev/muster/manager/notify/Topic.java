package dev.muster.manager.notify;

import dev.muster.api.Kind;
import dev.muster.manager.route.HostCertificates;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.time.Instant;
import java.util.Collection;
import java.util.Set;
import java.util.function.Function;

/** What is watched. The names are stored. Pure. */
enum Topic {
    NODE,
    /** A manager's own copy of the cluster's state. */
    SAVED_STATE,
    /** The copy of the state at the backup target. */
    SENT_STATE,
    /** The removal of old backups. */
    PRUNING,
    BACKUP,
    CERTIFICATE,
    /** A stack that follows a repository. */
    STACK,
    /** A service's update, or a job's run. */
    SERVICE,
    /** A service that follows a tag. */
    TAG,
    /** The copies of all shared images that services run. */
    SHARED_IMAGES;

    /** The objects whose finding may have changed. */
    Collection<String> ids(ClusterState state, Touched touched) {
        Function<Kind, Set<String>> ids =
                kind -> touched.everything() ? state.objects(kind).keySet() : touched.ids(kind);
        return switch (this) {
            case NODE -> ids.apply(Kind.KIND_NODE);
            case SAVED_STATE ->
                touched.touches(Kind.KIND_CLUSTER) ? state.managers().keySet() : Set.of();
            case SENT_STATE, PRUNING -> ids.apply(Kind.KIND_CLUSTER);
            case SHARED_IMAGES ->
                touched.touches(Kind.KIND_SHARED_IMAGE)
                                || state.managers().keySet().stream().anyMatch(ids.apply(Kind.KIND_NODE)::contains)
                        ? state.objects(Kind.KIND_CLUSTER).keySet()
                        : Set.of();
            case BACKUP -> ids.apply(Kind.KIND_VOLUME);
            case CERTIFICATE ->
                touched.everything()
                        ? state.routes().hosts()
                        : ids.apply(Kind.KIND_CERTIFICATE).stream()
                                .map(HostCertificates::host)
                                .toList();
            case STACK -> ids.apply(Kind.KIND_FOLLOWED_STACK);
            case SERVICE -> touched.everything() ? state.services().keySet() : touched.services();
            case TAG -> ids.apply(Kind.KIND_SERVICE);
        };
    }

    /** @param reported whether a failure is open; if not, a recovery need not be found */
    Finding check(ClusterState state, String id, Instant now, boolean reported) {
        var cluster = new ClusterFindings(state, now);
        return switch (this) {
            case NODE -> state.node(id).map(ClusterFindings::node).orElse(Finding.REMOVED);
            case SAVED_STATE -> cluster.savedState(id);
            case SENT_STATE -> cluster.sentState();
            case PRUNING -> cluster.pruning();
            case SHARED_IMAGES -> cluster.sharedImages();
            case BACKUP -> cluster.backup(id);
            case CERTIFICATE -> cluster.certificate(id);
            case STACK -> cluster.stack(id);
            case SERVICE ->
                ServiceFindings.of(state, id)
                        .map(service -> service.work(reported))
                        .orElse(Finding.REMOVED);
            case TAG -> ServiceFindings.of(state, id).map(ServiceFindings::tag).orElse(Finding.REMOVED);
        };
    }
}

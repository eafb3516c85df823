package dev.muster.manager.dashboard.view.payload;

import com.google.protobuf.ByteString;
import dev.muster.api.Annotations;
import dev.muster.api.Config;
import dev.muster.api.Kind;
import dev.muster.api.Meta;
import dev.muster.api.Names;
import dev.muster.api.Secret;
import dev.muster.manager.dashboard.view.UsedBy;
import dev.muster.manager.route.RouteSecrets;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A version of a secret or config.
 *
 * @param data a config's content; a secret's content never gets here
 */
public record Payload(Kind kind, String id, Meta meta, Annotations annotations, long version, ByteString data) {

    private static Payload of(Secret secret) {
        return new Payload(
                Kind.KIND_SECRET,
                secret.getId(),
                secret.getMeta(),
                secret.getSpec().getAnnotations(),
                secret.getPayloadVersion(),
                ByteString.EMPTY);
    }

    private static Payload of(Config config) {
        return new Payload(
                Kind.KIND_CONFIG,
                config.getId(),
                config.getMeta(),
                config.getSpec().getAnnotations(),
                config.getPayloadVersion(),
                config.getSpec().getData());
    }

    /** The newest version of each. */
    public static Stream<Payload> all(ClusterState state, Kind kind) {
        var all = kind == Kind.KIND_SECRET
                ? state.secrets().values().stream().map(Payload::of)
                : state.configs().values().stream().map(Payload::of);
        return all.filter(payload -> !Names.isEarlierVersion(payload.name()));
    }

    /** The newest version of that name. */
    static Optional<Payload> named(ClusterState state, Kind kind, String name) {
        return kind == Kind.KIND_SECRET
                ? state.secretNamed(name).map(Payload::of)
                : state.configNamed(name).map(Payload::of);
    }

    private static Optional<Payload> of(ClusterState state, Kind kind, String id) {
        return kind == Kind.KIND_SECRET
                ? state.secret(id).map(Payload::of)
                : state.config(id).map(Payload::of);
    }

    /** The earlier versions, newest first. */
    List<Payload> earlier(ClusterState state) {
        return state.earlierVersions(kind, name()).stream()
                .flatMap(id -> of(state, kind, id).stream())
                .sorted(Comparator.comparingLong(Payload::version).reversed())
                .toList();
    }

    public String name() {
        return annotations.getName();
    }

    ObjectKey key() {
        return new ObjectKey(kind, id);
    }

    /** The services that use this or an earlier version. While there are any, no version can be removed. */
    UsedBy users(ClusterState state) {
        return UsedBy.of(Stream.concat(Stream.of(this), earlier(state).stream())
                .flatMap(version -> version.userNames(state).stream())
                .toList());
    }

    /** The services and settings that use this version, in tasks or in routes. */
    List<String> userNames(ClusterState state) {
        var inTasks = state.servicesUsing(key()).values().stream()
                .filter(service -> !service.getPendingDelete())
                .map(Names::of);
        if (kind != Kind.KIND_SECRET) {
            return inTasks.toList();
        }
        var inRoutes =
                state.secret(id).stream().flatMap(secret -> RouteSecrets.userNames(state, secret, Set.of()).stream());
        return Stream.concat(inTasks, inRoutes).toList();
    }
}

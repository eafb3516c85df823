package dev.muster.manager.control.service;

import com.google.protobuf.Message;
import dev.muster.api.Config;
import dev.muster.api.ContainerSpec;
import dev.muster.api.Kind;
import dev.muster.api.Secret;
import dev.muster.api.ServiceSpec;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A container's reference to a secret or config. Pure.
 *
 * @param id names one version; empty in a spec that is not resolved, where the name stands for the newest
 */
public record UsedPayload(Kind kind, String id, String name) {
    public static List<UsedPayload> of(ContainerSpec container) {
        return Stream.concat(
                        container.getSecretsList().stream()
                                .map(one -> new UsedPayload(Kind.KIND_SECRET, one.getSecretId(), one.getSecretName())),
                        container.getConfigsList().stream()
                                .map(one -> new UsedPayload(Kind.KIND_CONFIG, one.getConfigId(), one.getConfigName())))
                .distinct()
                .toList();
    }

    public static List<UsedPayload> of(ServiceSpec spec) {
        return of(spec.getTask().getContainer());
    }

    /** The spec with other ids in its references. */
    public static ServiceSpec withIds(ServiceSpec spec, Function<UsedPayload, String> ids) {
        var next = spec.toBuilder();
        var container = next.getTaskBuilder().getContainerBuilder();
        for (var one : container.getSecretsBuilderList()) {
            one.setSecretId(ids.apply(new UsedPayload(Kind.KIND_SECRET, one.getSecretId(), one.getSecretName())));
        }
        for (var one : container.getConfigsBuilderList()) {
            one.setConfigId(ids.apply(new UsedPayload(Kind.KIND_CONFIG, one.getConfigId(), one.getConfigName())));
        }
        return next.build();
    }

    /** Such as {@code version 2}, for the id of a secret or config. */
    public static String version(ClusterState state, String id) {
        return state.secret(id)
                .<Message>map(secret -> secret)
                .or(() -> state.config(id))
                .map(UsedPayload::version)
                .orElse("a removed version");
    }

    public static String version(Message payload) {
        long stored =
                payload instanceof Secret secret ? secret.getPayloadVersion() : ((Config) payload).getPayloadVersion();
        return "version " + Math.max(1, stored);
    }

    public Optional<Message> stored(ClusterState state) {
        return id.isEmpty() ? Optional.empty() : state.object(new ObjectKey(kind, id));
    }

    /** The version that has the name today. */
    public Optional<Message> newest(ClusterState state) {
        return state.idNamed(kind, name).flatMap(found -> state.object(new ObjectKey(kind, found)));
    }

    /** Such as {@code config site}. */
    public String title() {
        return ObjectKey.word(kind) + " " + name;
    }
}

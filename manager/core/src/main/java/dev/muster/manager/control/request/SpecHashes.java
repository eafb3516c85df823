package dev.muster.manager.control.request;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import dev.muster.api.Annotations;
import dev.muster.api.ConfigReference;
import dev.muster.api.SecretReference;
import dev.muster.api.ServiceSpec;
import dev.muster.api.label.AutoscaleSpec;
import dev.muster.api.label.FollowSpec;
import dev.muster.manager.state.ClusterState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.UUID;
import java.util.function.Predicate;

/** The hashes by which a followed stack remembers what it has deployed. Pure. */
public final class SpecHashes {
    private SpecHashes() {}

    /** Of the parts of a service that a deploy of its stack sets. */
    public static String of(ClusterState state, String stack, ServiceSpec spec) {
        return hash(withoutExternalIds(state, stack, spec));
    }

    /** The files name an external secret or config, but not its version. */
    private static ServiceSpec withoutExternalIds(ClusterState state, String stack, ServiceSpec spec) {
        Predicate<Annotations> external = annotations -> !StackCheck.in(stack, annotations);
        var own = spec.toBuilder();
        var container = own.getTaskBuilder().getContainerBuilder();
        container.getSecretsBuilderList().stream()
                .filter(used -> state.secret(used.getSecretId())
                        .filter(found -> external.test(found.getSpec().getAnnotations()))
                        .isPresent())
                .forEach(SecretReference.Builder::clearSecretId);
        container.getConfigsBuilderList().stream()
                .filter(used -> state.config(used.getConfigId())
                        .filter(found -> external.test(found.getSpec().getAnnotations()))
                        .isPresent())
                .forEach(ConfigReference.Builder::clearConfigId);
        return own.build();
    }

    /** Leaves out what a deploy keeps, and what the service's labels let the managers change. */
    private static String hash(ServiceSpec spec) {
        var own = spec.toBuilder();
        var task = own.getTaskBuilder().clearForceUpdate();
        task.getContainerBuilder().clearPull();
        FollowSpec.of(spec).ifPresent(follow -> {
            task.getContainerBuilder().setImage(follow.tag().toString());
            task.getPlacementBuilder().clearPlatforms();
        });
        if (AutoscaleSpec.LABEL.isIn(spec)) {
            own.clearReplicated();
        }
        return ofAll(own.build());
    }

    public static String ofAll(Message spec) {
        var bytes = new byte[spec.getSerializedSize()];
        var output = CodedOutputStream.newInstance(bytes);
        output.useDeterministicSerialization();
        try {
            spec.writeTo(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return UUID.nameUUIDFromBytes(bytes).toString();
    }
}

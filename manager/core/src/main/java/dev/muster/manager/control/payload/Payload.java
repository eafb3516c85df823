package dev.muster.manager.control.payload;

import com.google.protobuf.Message;
import dev.muster.api.Annotations;
import dev.muster.api.Config;
import dev.muster.api.Names;
import dev.muster.api.Secret;
import dev.muster.manager.state.ObjectKey;
import dev.muster.manager.state.StoredObjects;

/** One version of a secret or config. All versions share a name. Pure. */
public record Payload(Message object) {
    public Payload {
        if (!(object instanceof Secret) && !(object instanceof Config)) {
            throw unknown(object);
        }
    }

    public ObjectKey key() {
        return StoredObjects.key(object);
    }

    public Annotations annotations() {
        return switch (object) {
            case Secret secret -> secret.getSpec().getAnnotations();
            case Config config -> config.getSpec().getAnnotations();
            default -> throw unknown(object);
        };
    }

    /** The version number, starting at 1. */
    long version() {
        return Math.max(
                1,
                switch (object) {
                    case Secret secret -> secret.getPayloadVersion();
                    case Config config -> config.getPayloadVersion();
                    default -> throw unknown(object);
                });
    }

    /** The part that a container sees. */
    public Message content() {
        return switch (object) {
            case Secret secret ->
                secret.getSpec().toBuilder().clearAnnotations().build();
            case Config config ->
                config.getSpec().toBuilder().clearAnnotations().build();
            default -> throw unknown(object);
        };
    }

    /** This payload as an earlier version: it frees its name, and is deleted when nothing needs it any more. */
    public Payload retired() {
        var renamed = annotations().toBuilder()
                .setName(Names.earlierVersion(annotations().getName(), version()));
        return with(renamed.build(), version());
    }

    public Message spec() {
        return switch (object) {
            case Secret secret -> secret.getSpec();
            case Config config -> config.getSpec();
            default -> throw unknown(object);
        };
    }

    Payload with(Annotations annotations, long version) {
        return switch (object) {
            case Secret secret -> {
                var changed = secret.toBuilder().setPayloadVersion(version);
                changed.getSpecBuilder().setAnnotations(annotations);
                yield new Payload(changed.build());
            }
            case Config config -> {
                var changed = config.toBuilder().setPayloadVersion(version);
                changed.getSpecBuilder().setAnnotations(annotations);
                yield new Payload(changed.build());
            }
            default -> throw unknown(object);
        };
    }

    private static IllegalArgumentException unknown(Message object) {
        return new IllegalArgumentException("neither a secret nor a config: "
                + object.getDescriptorForType().getFullName());
    }
}

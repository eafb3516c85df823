package dev.muster.manager.control.payload;

import com.google.protobuf.Message;
import dev.muster.api.Annotations;
import dev.muster.api.Config;
import dev.muster.api.ConfigSpec;
import dev.muster.api.Names;
import dev.muster.api.Secret;
import dev.muster.api.SecretSpec;
import dev.muster.api.check.PayloadCheck;
import dev.muster.api.label.LabelPlace;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.object.StoredObjects;
import java.util.Map;

/** One version of a secret or config. All versions share a name. Pure. */
public record Payload(Message object) {
    public Payload {
        if (!(object instanceof Secret) && !(object instanceof Config)) {
            throw new IllegalArgumentException("neither a secret nor a config: "
                    + object.getDescriptorForType().getFullName());
        }
    }

    /** From the spec of a secret or of a config. */
    public static Payload of(String id, Message spec) {
        return new Payload(
                spec instanceof SecretSpec secret
                        ? Secret.newBuilder().setId(id).setSpec(secret).build()
                        : Config.newBuilder()
                                .setId(id)
                                .setSpec((ConfigSpec) spec)
                                .build());
    }

    /** Refuses an invalid spec of a secret or config. */
    public static void check(Message spec) {
        ControlFailure.check(() -> {
            if (spec instanceof SecretSpec secret) {
                PayloadCheck.secret(secret);
            } else {
                PayloadCheck.config((ConfigSpec) spec);
            }
        });
    }

    public ObjectKey key() {
        return StoredObjects.key(object);
    }

    /** Refuses labels without an effect, except those that the stored version has. */
    public void requireLabels(Map<String, String> stored) {
        var place = object instanceof Secret ? LabelPlace.SECRET : LabelPlace.CONFIG;
        ControlFailure.check(place.refusal(annotations().getLabelsMap(), stored));
    }

    public Annotations annotations() {
        return object instanceof Secret secret
                ? secret.getSpec().getAnnotations()
                : config().getSpec().getAnnotations();
    }

    /** The version number, starting at 1. */
    long version() {
        return Math.max(1, storedVersion());
    }

    /** Zero in a first version. */
    private long storedVersion() {
        return object instanceof Secret secret ? secret.getPayloadVersion() : config().getPayloadVersion();
    }

    /** The part that a container sees. */
    public Message content() {
        return object instanceof Secret secret
                ? secret.getSpec().toBuilder().clearAnnotations().build()
                : config().getSpec().toBuilder().clearAnnotations().build();
    }

    /** This payload as an earlier version: it frees its name, and is deleted when nothing needs it any more. */
    public Payload retired() {
        var renamed = annotations().toBuilder()
                .setName(Names.earlierVersion(annotations().getName(), version()));
        return with(renamed.build(), version());
    }

    public Message spec() {
        return object instanceof Secret secret ? secret.getSpec() : config().getSpec();
    }

    /** Omitted fields count as unchanged: clients cannot read a secret's data, so they cannot send it back. */
    boolean differsOnlyInLabels(Payload requested) {
        return requested.annotations().getName().equalsIgnoreCase(annotations().getName())
                && requested.content().getAllFields().entrySet().stream()
                        .allMatch(field -> field.getValue().equals(spec().getField(field.getKey())));
    }

    Payload withLabelsOf(Payload requested) {
        var relabelled = annotations().toBuilder()
                .clearLabels()
                .putAllLabels(requested.annotations().getLabelsMap());
        return with(relabelled.build(), storedVersion());
    }

    /** This spec with the requested labels, and with the requested data and templating unless they are omitted. */
    Message specReplacedBy(Payload requested) {
        var spec = withLabelsOf(requested).spec().toBuilder();
        requested.spec().getAllFields().forEach((field, value) -> {
            if (field.getName().equals("data") || field.getName().equals("templating")) {
                spec.setField(field, value);
            }
        });
        return spec.build();
    }

    Payload with(Annotations annotations, long version) {
        if (object instanceof Secret secret) {
            var changed = secret.toBuilder().setPayloadVersion(version);
            changed.getSpecBuilder().setAnnotations(annotations);
            return new Payload(changed.build());
        }
        var changed = config().toBuilder().setPayloadVersion(version);
        changed.getSpecBuilder().setAnnotations(annotations);
        return new Payload(changed.build());
    }

    private Config config() {
        return (Config) object;
    }
}

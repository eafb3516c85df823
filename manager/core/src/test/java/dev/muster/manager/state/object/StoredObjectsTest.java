package dev.muster.manager.state.object;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.muster.api.Change;
import dev.muster.api.ChangeSet;
import dev.muster.api.Cluster;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Kind;
import dev.muster.api.Meta;
import dev.muster.api.StoredObject;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.UpgradeGate;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Finds the steps that were forgotten for a new kind of object. */
class StoredObjectsTest {

    private static final Set<String> IN_THE_LAST_RELEASE = Set.of(
            "cluster",
            "node",
            "service",
            "revision",
            "task",
            "network",
            "secret",
            "config",
            "volume",
            "audit",
            "user",
            "stack",
            "registry",
            "operation",
            "cluster_volume",
            "certificate",
            "issuer",
            "reported_volume",
            "followed_stack",
            "deploy",
            "shared_image",
            "shared_name",
            "migration");

    static List<FieldDescriptor> kinds() {
        return StoredObject.getDescriptor().getFields();
    }

    private static StoredObject stored(FieldDescriptor kind) {
        var stored = StoredObject.newBuilder();
        var object = stored.newBuilderForField(kind);
        object.setField(object.getDescriptorForType().findFieldByName("id"), "a");
        return stored.setField(kind, object.build()).build();
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void everyKindCanBeStored(FieldDescriptor kind) {
        var stored = stored(kind);
        var meta = Meta.newBuilder().setVersion(7).build();

        Message object = StoredObjects.unwrap(stored);

        assertThat(StoredObjects.wrap(object)).isEqualTo(stored);
        assertThat(StoredObjects.key(object)).isEqualTo(new ObjectKey(Kind.forNumber(kind.getNumber()), "a"));
        assertThat(StoredObjects.meta(StoredObjects.withMeta(object, meta))).isEqualTo(meta);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void aNewKindWaitsForTheUpgrade(FieldDescriptor kind) {
        var cluster = Cluster.newBuilder()
                .setId("c")
                .setFeatureLevel(FeatureLevel.PREVIOUS)
                .build();
        var changeSet = ChangeSet.newBuilder()
                .addChanges(Change.newBuilder().setObject(stored(kind)))
                .build();

        assertThat(UpgradeGate.refusal(new ClusterStateBuilder().put(cluster).build(), changeSet)
                        .isEmpty())
                .as("%s passes the gate", kind.getName())
                .isEqualTo(IN_THE_LAST_RELEASE.contains(kind.getName()));
    }
}

package dev.muster.manager.state.object;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.muster.api.Change;
import dev.muster.api.ChangeSet;
import dev.muster.api.Kind;
import dev.muster.api.Meta;
import dev.muster.api.StoredObject;
import dev.muster.manager.state.FeatureLevels;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Finds the steps that were forgotten for a new kind of object. */
class StoredObjectsTest {
    /** Every release can read these. Audit entries are written by the reducer, not proposed. */
    private static final Set<String> WITHOUT_LEVEL =
            Set.of("cluster", "node", "service", "revision", "task", "network", "secret", "config", "audit");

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
    void everyLaterKindRequiresAFeatureLevel(FieldDescriptor kind) {
        var changeSet = ChangeSet.newBuilder()
                .addChanges(Change.newBuilder().setObject(stored(kind)))
                .build();

        assertThat(FeatureLevels.needed(changeSet) == 0)
                .as("%s needs no level", kind.getName())
                .isEqualTo(WITHOUT_LEVEL.contains(kind.getName()));
    }
}

package dev.muster.manager.state.object;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.muster.api.Kind;
import dev.muster.api.Meta;
import dev.muster.api.StoredObject;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Finds the steps that were forgotten for a new kind of object. */
class StoredObjectsTest {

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
}

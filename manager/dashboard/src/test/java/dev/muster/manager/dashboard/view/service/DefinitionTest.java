package dev.muster.manager.dashboard.view.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class DefinitionTest {
    private final List<String> invisible = new ArrayList<>();

    @Test
    void everyFieldOfASpecIsShown() {
        walk(ServiceSpec.getDefaultInstance(), spec -> spec);
        // The page's title has the name, objects are shown by their names, only containers have ranges of ports,
        // a device's driver is part of its name, its capabilities change nothing, and the others are passwords.
        assertThat(invisible.stream().distinct())
                .containsExactlyInAnyOrder(
                        "Annotations.name",
                        "SecretReference.secret_id",
                        "ConfigReference.config_id",
                        "PortConfig.last_published_port",
                        "DeviceRequest.driver",
                        "DeviceRequest.capabilities",
                        "PullOptions.registry_auth",
                        "OptionsEntry.value");
    }

    @Test
    void aMountsOptionsAreNamedWithoutTheirValues() {
        var spec = ServiceSpec.newBuilder();
        var mount =
                spec.getTaskBuilder().getContainerBuilder().addMountsBuilder().setTarget("/data");
        mount.getVolumeBuilder().getDriverBuilder().putOptions("o", "password=swordfish");
        assertThat(shown(spec.build()).toString())
                .contains("volume.options.o=(hidden)")
                .doesNotContain("swordfish");
    }

    /** Sets one field at a time, and notes those that do not change the definition. */
    private void walk(Message empty, UnaryOperator<Message> inSpec) {
        for (FieldDescriptor field : empty.getDescriptorForType().getFields()) {
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                walk(
                        empty.toBuilder().newBuilderForField(field).build(),
                        inner -> inSpec.apply(with(empty, field, inner)));
            } else if (shown(inSpec.apply(with(empty, field, example(field)))).equals(shown(inSpec.apply(empty)))) {
                invisible.add(field.getContainingType().getName() + "." + field.getName());
            }
        }
    }

    private static Message with(Message message, FieldDescriptor field, Object value) {
        return message.toBuilder()
                .setField(field, field.isRepeated() ? List.of(value) : value)
                .build();
    }

    private static Object example(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT -> 7;
            case LONG -> 7L;
            case FLOAT -> 0.5f;
            case DOUBLE -> 0.5;
            case BOOLEAN -> true;
            case STRING -> "x";
            case BYTE_STRING -> ByteString.copyFromUtf8("x");
            case ENUM -> field.getEnumType().getValues().getLast();
            case MESSAGE -> throw new IllegalArgumentException(field.getFullName());
        };
    }

    private static Definition shown(Message spec) {
        return Definition.of(
                ClusterState.EMPTY,
                Service.newBuilder().setSpec((ServiceSpec) spec).build());
    }
}

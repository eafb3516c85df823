package dev.muster.manager.text.difference;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.MapEntry;
import com.google.protobuf.Message;
import dev.muster.api.DeviceRequest;
import dev.muster.api.Durations;
import dev.muster.api.GenericResource;
import dev.muster.api.HookSpec;
import dev.muster.api.PortConfig;
import dev.muster.api.PublishMode;
import dev.muster.api.container.DeviceNames;
import dev.muster.api.container.DeviceRequests;
import dev.muster.api.network.PortAddresses;
import dev.muster.api.text.LetterCase;
import dev.muster.host.DurationText;
import dev.muster.stack.grammar.ByteSize;
import dev.muster.stack.grammar.NanoCpus;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Flattens a spec into its fields, under the names that stack files use. Fields that are added to specs appear
 * automatically. One thread, used once.
 */
final class SpecFields {
    /**
     * The value of one field.
     *
     * @param text for people
     * @param exact differs whenever the field differs, even if the text is the same
     * @param hidden whether the text is left empty because it may be a password
     */
    record Value(String text, Object exact, boolean hidden) {}

    private final Map<String, Value> fields = new LinkedHashMap<>();
    private final UnaryOperator<String> networkNames;
    private final boolean showsConfidential;

    SpecFields(UnaryOperator<String> networkNames, boolean showsConfidential) {
        this.networkNames = networkNames;
        this.showsConfidential = showsConfidential;
    }

    Map<String, Value> of(Message spec) {
        parts("", spec);
        return fields;
    }

    private void parts(String path, Message message) {
        for (var field : message.getDescriptorForType().getFields()) {
            boolean included = field.isRepeated()
                    ? message.getRepeatedFieldCount(field) > 0
                    : field.hasPresence()
                            ? message.hasField(field)
                            : !message.getField(field).equals(field.getDefaultValue())
                                    || FieldNames.isAlwaysShown(field);
            if (included && !FieldNames.isLeftOut(field)) {
                part(FieldNames.path(path, field), field, message.getField(field));
            }
        }
    }

    private void part(String path, FieldDescriptor field, Object value) {
        boolean hidden = FieldNames.isSecret(field) || (FieldNames.isConfidential(field) && !showsConfidential);
        if (FieldNames.isSecret(field)) {
            put(path, "", value, true);
        } else if (field.isMapField()) {
            for (var entry : entries(value)) {
                put(FieldNames.join(path, String.valueOf(entry.getKey())), String.valueOf(entry.getValue()), hidden);
            }
        } else if (field.getName().equals("env")) {
            for (var line : (List<?>) value) {
                var parts = String.valueOf(line).split("=", 2);
                put(FieldNames.join(path, parts[0]), parts.length == 1 ? "" : parts[1], hidden);
            }
        } else if (field.getContainingType().equals(HookSpec.getDescriptor())) {
            int number = 1;
            for (var step : (List<?>) value) {
                parts(path + "." + number++, (Message) step);
            }
        } else if (field.isRepeated() && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            ((List<?>) value).forEach(element -> element(path, field, (Message) element));
        } else if (field.isRepeated()) {
            var items = ((List<?>) value)
                    .stream().map(String::valueOf).map(item -> item.contains(", ") ? '"' + item + '"' : item);
            put(path, items.toList().toString(), value, hidden);
        } else if (value instanceof Message message && !(message instanceof Duration)) {
            parts(path, message);
        } else {
            put(path, text(field, value), value, hidden);
        }
    }

    /** Sorted, because the order of a protobuf map means nothing. */
    private static List<? extends MapEntry<?, ?>> entries(Object map) {
        return ((Collection<?>) map)
                .stream()
                        .map(entry -> (MapEntry<?, ?>) entry)
                        .sorted((one, other) -> String.valueOf(one.getKey()).compareTo(String.valueOf(other.getKey())))
                        .toList();
    }

    /** Each element of a list is one field: its key is part of the name, and the rest is the value. */
    private void element(String path, FieldDescriptor list, Message element) {
        if (element instanceof PortConfig port) {
            var published = port.getPublishedPort() == 0 ? "" : port.getPublishedPort() + ":";
            var protocol = word(port.getProtocol().getValueDescriptor());
            put(
                    FieldNames.join(
                            path, PortAddresses.prefix(port) + published + port.getTargetPort() + "/" + protocol),
                    (port.getPublishMode() == PublishMode.PUBLISH_HOST ? "host" : "ingress")
                            + (port.getPreferLocal() ? ", prefer=local" : "")
                            + (port.getName().isEmpty() ? "" : ", name=" + port.getName()),
                    false);
            return;
        }
        if (element instanceof GenericResource resource && resource.hasDiscrete() && DeviceNames.isDevice(resource)) {
            var name = "deploy.resources.reservations.devices."
                    + DeviceNames.kind(resource).orElseThrow();
            put(unique(name), "count=" + resource.getDiscrete(), element, false);
            return;
        }
        if (element instanceof DeviceRequest request) {
            put(unique(FieldNames.join(path, DeviceRequests.text(request))), "shared", element, false);
            return;
        }
        var key = FieldNames.key(list);
        var rest = element.toBuilder();
        var name = "";
        if (!key.isEmpty()) {
            var field = element.getDescriptorForType().findFieldByName(key);
            name = String.valueOf(element.getField(field));
            rest.clearField(field);
        }
        var nested = new SpecFields(networkNames, showsConfidential).of(rest.build());
        var text = nested.entrySet().stream()
                .filter(part -> !part.getValue().hidden())
                .map(part -> part.getKey() + "=" + part.getValue().text())
                .collect(Collectors.joining(", "));
        var shown = list.getName().equals("networks") ? networkNames.apply(name) : name;
        put(unique(FieldNames.join(path, shown)), text, element, false);
    }

    /** A secret may be in two places of a container. */
    private String unique(String name) {
        var free = name;
        for (int i = 2; fields.containsKey(free); i++) {
            free = name + "#" + i;
        }
        return free;
    }

    private void put(String name, String text, boolean hidden) {
        put(name, text, text, hidden);
    }

    private void put(String name, String text, Object exact, boolean hidden) {
        fields.put(name, new Value(hidden ? "" : text, exact, hidden));
    }

    private static String text(FieldDescriptor field, Object value) {
        return switch (value) {
            case Duration duration -> DurationText.compact(Durations.duration(duration));
            case EnumValueDescriptor word -> word(word);
            case ByteString bytes -> bytes.size() + " bytes";
            case Long cpus when field.getName().equals("nano_cpus") -> NanoCpus.format(cpus);
            case Long bytes when field.getName().endsWith("_bytes") -> ByteSize.format(bytes);
            case Integer mode when field.getName().equals("mode") -> "0" + Integer.toOctalString(mode);
            default -> value.toString();
        };
    }

    /** Without the words that all values of an enum have in common, such as PROTOCOL_TCP. */
    private static String word(EnumValueDescriptor value) {
        var name = value.getName();
        for (var prefix : List.of("PROTOCOL_", "PUBLISH_", "SECCOMP_", "ROLE_", "AVAILABILITY_")) {
            name = name.startsWith(prefix) ? name.substring(prefix.length()) : name;
        }
        return LetterCase.lower(name).replace('_', '-');
    }
}

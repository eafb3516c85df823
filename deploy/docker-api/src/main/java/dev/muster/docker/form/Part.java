package dev.muster.docker.form;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.muster.http.HttpFailure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** A part of a {@link Form}: one or more JSON fields, in both directions. */
sealed interface Part<M extends Message> {
    /** Adds its fields, if there is something to write. */
    void write(M message, ObjectNode json);

    /**
     * Sets the message's fields from this part's JSON fields.
     *
     * @param where the path of the object in the request
     */
    void read(ObjectNode json, String where, Message.Builder message);

    /** When a field is written. */
    enum When {
        /** When the field is set. */
        SET,
        /** When the field is set and its message is not empty. */
        FILLED,
        ALWAYS,
        /** Always; and a request must have it. */
        REQUIRED,
        NEVER
    }

    /**
     * One field, which may hold a list or a map of strings.
     *
     * @param codec the form of its value, or of each element
     * @param unset the value to write if the field is unset
     */
    record Field<M extends Message>(
            String name, FieldDescriptor field, Codec<Object> codec, When when, Optional<JsonNode> unset)
            implements Part<M> {
        @Override
        public void write(M message, ObjectNode json) {
            boolean set = field.isRepeated() ? message.getRepeatedFieldCount(field) > 0 : message.hasField(field);
            boolean written = switch (when) {
                case SET -> set;
                case FILLED -> set && !isEmpty(message.getField(field));
                case ALWAYS, REQUIRED -> true;
                case NEVER -> false;
            };
            if (written) {
                json.set(name, form(message.getField(field), json));
            } else {
                unset.ifPresent(value -> json.set(name, value));
            }
        }

        private JsonNode form(Object value, ObjectNode json) {
            if (field.isMapField()) {
                Map<String, String> sorted = new TreeMap<>();
                for (Object entry : (List<?>) value) {
                    sorted.put(entryField(entry, "key"), entryField(entry, "value"));
                }
                ObjectNode map = json.objectNode();
                sorted.forEach(map::put);
                return map;
            }
            if (field.isRepeated()) {
                ArrayNode list = json.arrayNode();
                ((List<?>) value).forEach(element -> list.add(codec.write(element)));
                return list;
            }
            return codec.write(value);
        }

        private static String entryField(Object entry, String name) {
            var message = (Message) entry;
            return (String) message.getField(message.getDescriptorForType().findFieldByName(name));
        }

        @Override
        public void read(ObjectNode json, String where, Message.Builder message) {
            JsonNode sent = find(json, name);
            String path = path(where, name);
            if (when == When.REQUIRED && sent.asText("").isEmpty()) {
                throw new HttpFailure(400, "invalid " + path + ": \"\"");
            }
            if (sent.isNull() || sent.isMissingNode()) {
                return;
            }
            if (field.isMapField()) {
                object(sent, path).properties().forEach(entry -> {
                    var added = message.newBuilderForField(field);
                    var type = added.getDescriptorForType();
                    added.setField(type.findFieldByName("key"), entry.getKey());
                    // As in Go, a key with a null value gets an empty string.
                    added.setField(
                            type.findFieldByName("value"),
                            entry.getValue().isNull()
                                    ? ""
                                    : PlainCodecs.text(entry.getValue(), path(path, entry.getKey())));
                    message.addRepeatedField(field, added.build());
                });
            } else if (field.isRepeated()) {
                if (!sent.isArray()) {
                    throw Codec.mismatch(path, "a list", sent);
                }
                for (int i = 0; i < sent.size(); i++) {
                    message.addRepeatedField(field, codec.read(sent.get(i), path + "[" + i + "]"));
                }
            } else {
                Object value = codec.read(sent, path);
                if ((when == When.SET && unset.isEmpty()) || !isEmpty(value)) {
                    message.setField(field, value);
                }
            }
        }
    }

    /** A nested message whose fields appear in JSON next to those of the outer message. */
    record Inline<M extends Message, N extends Message>(FieldDescriptor field, Form<N> form) implements Part<M> {
        @Override
        @SuppressWarnings("unchecked") // a form of another message fails in the test that writes every field
        public void write(M message, ObjectNode json) {
            form.write((N) message.getField(field), json);
        }

        @Override
        public void read(ObjectNode json, String where, Message.Builder message) {
            N inner = form.read(json, where);
            if (!isEmpty(inner)) {
                var earlier = (Message) message.getField(field);
                message.setField(field, earlier.toBuilder().mergeFrom(inner).build());
            }
        }
    }

    /** An object whose fields are those of the message itself. */
    record Group<M extends Message>(String name, Predicate<M> when, Form<M> form) implements Part<M> {
        @Override
        public void write(M message, ObjectNode json) {
            if (when.test(message)) {
                form.write(message, json.putObject(name));
            }
        }

        @Override
        public void read(ObjectNode json, String where, Message.Builder message) {
            JsonNode sent = find(json, name);
            if (!sent.isNull() && !sent.isMissingNode()) {
                form.read(sent, path(where, name), message);
            }
        }
    }

    /** A field with a constant value. */
    record Fixed<M extends Message>(String name, Predicate<M> when, JsonNode value) implements Part<M> {
        @Override
        public void write(M message, ObjectNode json) {
            if (when.test(message)) {
                json.set(name, value);
            }
        }

        @Override
        public void read(ObjectNode json, String where, Message.Builder message) {
            JsonNode sent = find(json, name);
            boolean unset = sent.isNull()
                    || sent.isMissingNode()
                    || sent.asText().isEmpty()
                    || sent.asText().equals("0");
            if (!unset && !sent.asText().equals(value.asText())) {
                throw new HttpFailure(
                        400, "invalid " + path(where, name) + ": " + sent + ": only " + value + " is supported");
            }
        }
    }

    /** A field that is only written. */
    record Output<M extends Message>(String name, Function<M, JsonNode> value) implements Part<M> {
        @Override
        public void write(M message, ObjectNode json) {
            JsonNode written = value.apply(message);
            if (!written.isMissingNode()) {
                json.set(name, written);
            }
        }

        @Override
        public void read(ObjectNode json, String where, Message.Builder message) {}
    }

    private static boolean isEmpty(Object value) {
        return value instanceof Message message && message.equals(message.getDefaultInstanceForType());
    }

    static ObjectNode object(JsonNode json, String where) {
        if (!json.isObject()) {
            throw Codec.mismatch(where, "an object", json);
        }
        return (ObjectNode) json;
    }

    /** Finds a field by its name, or else by a name that differs only in case; a missing node if there is none. */
    static JsonNode find(ObjectNode json, String name) {
        JsonNode exact = json.path(name);
        if (!exact.isMissingNode()) {
            return exact;
        }
        return json.properties().stream()
                .filter(field -> field.getKey().equalsIgnoreCase(name))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(exact);
    }

    private static String path(String where, String name) {
        return where.isEmpty() ? name : where + "." + name;
    }
}

package dev.muster.docker.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Timestamp;
import dev.muster.api.Timestamps;
import dev.muster.api.text.LetterCase;
import dev.muster.docker.request.DockerJson;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** A JSON object under construction in which, as in the API's Go types, empty fields can be left out. */
final class Json {
    private final ObjectNode node = DockerJson.object();

    static Json object() {
        return new Json();
    }

    ObjectNode node() {
        return node;
    }

    Json put(String name, String value) {
        node.put(name, value);
        return this;
    }

    Json put(String name, long value) {
        node.put(name, value);
        return this;
    }

    Json put(String name, boolean value) {
        node.put(name, value);
        return this;
    }

    Json put(String name, JsonNode value) {
        node.set(name, value);
        return this;
    }

    Json put(String name, Json value) {
        return put(name, value.node);
    }

    /** Left out if the text is empty. */
    Json some(String name, String value) {
        return value.isEmpty() ? this : put(name, value);
    }

    /** Left out if zero. */
    Json some(String name, long value) {
        return value == 0 ? this : put(name, value);
    }

    /** Left out if false. */
    Json some(String name, boolean value) {
        return value ? put(name, true) : this;
    }

    /** Left out if it has no field, or no element. */
    Json some(String name, JsonNode value) {
        return value.isEmpty() ? this : put(name, value);
    }

    /** Left out if there is none. */
    Json some(String name, Collection<String> values) {
        return values.isEmpty() ? this : put(name, texts(values));
    }

    /** {@code null} if there is none. */
    Json orNull(String name, Collection<String> values) {
        return put(name, values.isEmpty() ? node.nullNode() : texts(values));
    }

    /** Left out if there is none; the function converts each element. */
    <T> Json some(String name, Collection<T> values, Function<T, Json> form) {
        return values.isEmpty() ? this : put(name, array(values, form));
    }

    /** Left out if there is none; in the order of the keys. */
    Json some(String name, Map<String, String> values) {
        return values.isEmpty() ? this : map(name, values);
    }

    /** In the order of the keys; {@code {}} if there is none. */
    Json map(String name, Map<String, String> values) {
        ObjectNode map = node.putObject(name);
        new TreeMap<>(values).forEach(map::put);
        return this;
    }

    Json time(String name, Timestamp value) {
        return put(name, time(value));
    }

    static <T> ArrayNode array(Collection<T> values, Function<T, Json> form) {
        ArrayNode array = DockerJson.array();
        values.forEach(value -> array.add(form.apply(value).node));
        return array;
    }

    static ArrayNode texts(Collection<String> values) {
        ArrayNode array = DockerJson.array();
        values.forEach(array::add);
        return array;
    }

    /** An enum value as the API writes it: without our prefix, in lower case, with dashes. */
    static String word(Enum<?> value, String prefix) {
        return LetterCase.word(value, prefix).replace('_', '-');
    }

    /** RFC 3339; the API's zero time when nothing is set. */
    static String time(Timestamp value) {
        var time = Timestamps.instant(value);
        return time.equals(Instant.EPOCH) ? "0001-01-01T00:00:00Z" : time.toString();
    }
}

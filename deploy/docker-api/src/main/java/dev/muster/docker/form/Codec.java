package dev.muster.docker.form;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.http.HttpFailure;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Converts one value to and from Docker's JSON.
 *
 * @param <T> the type that protobuf has for the value
 */
public interface Codec<T> {
    JsonNode write(T value);

    /**
     * Reads the value that a client sent. Never called for {@code null}.
     *
     * @param where the path of the value in the request, for error messages
     * @throws HttpFailure 400 if the value has the wrong type
     */
    T read(JsonNode json, String where);

    /** Combines a writer and a reader. */
    static <T> Codec<T> of(Function<T, JsonNode> write, BiFunction<JsonNode, String, T> read) {
        return new Codec<>() {
            @Override
            public JsonNode write(T value) {
                return write.apply(value);
            }

            @Override
            public T read(JsonNode json, String where) {
                return read.apply(json, where);
            }
        };
    }

    /** Says which value is wrong, what is expected there, and what was sent. */
    static HttpFailure mismatch(String where, String expected, JsonNode sent) {
        String kind = switch (sent.getNodeType()) {
            case STRING -> "a string";
            case NUMBER -> "the number " + sent;
            case BOOLEAN -> sent.toString();
            case ARRAY -> "a list";
            case OBJECT -> "an object";
            case NULL, MISSING, BINARY, POJO -> "nothing";
        };
        return new HttpFailure(
                400,
                "invalid JSON: " + (where.isEmpty() ? "the body" : where) + " must be " + expected + ", not " + kind);
    }
}

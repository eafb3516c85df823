package dev.muster.docker.container;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.LetterCase;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A Docker client's request for a container. Invalid parameters are refused with 400. */
record ContainerHttpRequest(Exchange exchange) {
    /** The path parameter that holds the client's API version. */
    static final String API_VERSION = "api-version";

    static final ObjectMapper JSON = new ObjectMapper();
    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final Set<String> NO = Set.of("", "0", "no", "false", "none");

    /** The id or name in the path. */
    String id() {
        return exchange.pathParameter("id");
    }

    String text(String parameter) {
        return exchange.query(parameter).orElse("");
    }

    /** As in Docker, every value is true except Docker's words for false. */
    boolean is(String parameter) {
        return !NO.contains(LetterCase.lower(text(parameter).strip()));
    }

    /** Empty if the client names none. */
    Optional<Integer> number(String parameter) {
        var text = text(parameter);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        if (!text.matches("-?[0-9]{1,9}")) {
            throw new HttpFailure(400, "invalid " + parameter + " '" + text + "': expected a number");
        }
        return Optional.of(Integer.parseInt(text));
    }

    /** Seconds since 1970, with or without a fraction; empty if the client names none, or zero. */
    Optional<Instant> time(String parameter) {
        var text = text(parameter);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        if (!text.matches("-?[0-9]{1,11}(\\.[0-9]{1,9})?")) {
            throw new HttpFailure(400, "invalid " + parameter + " '" + text + "': expected seconds since 1970");
        }
        var seconds = new BigDecimal(text);
        var nanos = seconds.remainder(BigDecimal.ONE).movePointRight(9).longValue();
        return Optional.of(Instant.ofEpochSecond(seconds.longValue(), nanos))
                .filter(time -> !time.equals(Instant.EPOCH));
    }

    /** Values by name: a JSON object of {@code name → {value: true}}, or of {@code name → [value]} from older clients. */
    Map<String, List<String>> filters() {
        var text = text("filters");
        Map<String, List<String>> filters = new TreeMap<>();
        if (text.isEmpty()) {
            return filters;
        }
        for (var entry : object(text).properties()) {
            List<String> values = new ArrayList<>();
            if (entry.getValue().isArray()) {
                entry.getValue().forEach(value -> values.add(value.asText("")));
            } else {
                entry.getValue().properties().stream()
                        .filter(value -> value.getValue().asBoolean())
                        .forEach(value -> values.add(value.getKey()));
            }
            filters.put(entry.getKey(), values);
        }
        return filters;
    }

    private static JsonNode object(String text) {
        try {
            var parsed = JSON.readTree(text);
            if (parsed.isObject()) {
                return parsed;
            }
        } catch (JsonProcessingException e) {
            throw new HttpFailure(400, "invalid filter: " + e.getOriginalMessage());
        }
        throw new HttpFailure(400, "invalid filter: not a JSON object");
    }

    /** An empty object if the request has no body. */
    JsonNode body() throws IOException {
        var bytes = exchange.bodyBytes(MAX_BODY_BYTES);
        if (bytes.length == 0) {
            return JSON.createObjectNode();
        }
        var type = exchange.header("Content-Type").orElse("");
        if (!type.split(";", 2)[0].strip().equalsIgnoreCase("application/json")) {
            throw new HttpFailure(400, "unsupported Content-Type header (" + type + "): must be 'application/json'");
        }
        try {
            var body = JSON.readTree(bytes);
            if (body.isObject()) {
                // Docker reads the names in any case, and clients rely on that.
                var fields = new TreeMap<String, JsonNode>(String.CASE_INSENSITIVE_ORDER);
                body.forEachEntry(fields::put);
                return new ObjectNode(JSON.getNodeFactory(), fields);
            }
        } catch (JsonProcessingException e) {
            throw new HttpFailure(400, "invalid JSON: " + e.getOriginalMessage());
        }
        throw new HttpFailure(400, "invalid JSON: not an object");
    }

    /** Whether the client uses at least this minor version of the API. The major version is always 1. */
    boolean speaks(int minor) {
        var version = exchange.pathParameter(API_VERSION);
        return Integer.parseInt(version.substring(version.indexOf('.') + 1)) >= minor;
    }

    /** Interrupts any wait of this thread when the client disconnects. */
    void endWithClient() {
        exchange.onClientGone(Thread.currentThread()::interrupt);
    }

    void answer(JsonNode body) throws IOException {
        answer(200, body);
    }

    void answer(int status, JsonNode body) throws IOException {
        exchange.respond(status, "application/json", JSON.writeValueAsBytes(body));
    }
}

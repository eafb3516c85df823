package dev.muster.docker.request;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Message;
import dev.muster.api.Filter;
import dev.muster.api.text.LetterCase;
import dev.muster.docker.form.Form;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A request of a Docker client. Invalid values are refused with status 400. */
public record DockerRequest(Exchange exchange) {
    /** A config of the largest size is 1.4 MB in base64. */
    private static final int MAX_BODY_BYTES = 8 << 20;

    private static final int MAX_OPTIONS_BYTES = 1 << 20;

    /** The path parameter that holds the version of the API which the client speaks. */
    public static final String API_VERSION = "api-version";

    private static final Set<String> NO = Set.of("", "0", "no", "false", "none");

    /** The id or name in the path. */
    public String id() {
        return exchange.pathParameter("id");
    }

    /** The name of an image in the path, which may have slashes. */
    public String name() {
        return exchange.pathParameter("name");
    }

    public String query(String parameter) {
        return exchange.query(parameter).orElse("");
    }

    /** As in Docker, every value means true unless it is one of the words for false. */
    public boolean isOn(String parameter) {
        return !NO.contains(LetterCase.lower(query(parameter).strip()));
    }

    /**
     * The stricter rule of newer parameters: a word that Go's {@code strconv.ParseBool} accepts. An empty value means
     * false.
     */
    public boolean isTrue(String parameter) {
        return switch (query(parameter)) {
            case "1", "t", "T", "true", "TRUE", "True" -> true;
            case "", "0", "f", "F", "false", "FALSE", "False" -> false;
            case String word ->
                throw new HttpFailure(400, "invalid value for " + parameter + ": " + word + ": expected true or false");
        };
    }

    public List<Filter> filters() {
        return DockerFilters.of(query("filters"));
    }

    /** The version of the object that the client has read. Every update requires it. */
    public long version(String kind) {
        String text = query("version");
        try {
            return Long.parseUnsignedLong(text);
        } catch (NumberFormatException e) {
            throw new HttpFailure(400, "invalid " + kind + " version '" + text + "'");
        }
    }

    /** Seconds since 1970, with or without a fraction; empty if the client names none, or zero. */
    public Optional<Instant> time(String parameter) {
        return matching(parameter, "-?[0-9]{1,11}(\\.[0-9]{1,9})?", "a number of seconds since 1970")
                .map(BigDecimal::new)
                .map(seconds -> Instant.ofEpochSecond(
                        seconds.longValue(),
                        seconds.remainder(BigDecimal.ONE).movePointRight(9).longValue()))
                .filter(time -> !time.equals(Instant.EPOCH));
    }

    /** Empty if the client names none. */
    public Optional<Integer> number(String parameter) {
        return matching(parameter, "-?[0-9]{1,9}", "expected a number").map(Integer::valueOf);
    }

    /** Empty if the client names none. Refuses a value that does not match. */
    public Optional<String> matching(String parameter, String pattern, String expected) {
        String text = query(parameter);
        if (!text.isEmpty() && !text.matches(pattern)) {
            throw new HttpFailure(400, "invalid " + parameter + " '" + text + "': " + expected);
        }
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    /** Whether the client uses an older API version than the given one. */
    public boolean isOlderThan(String version) {
        return VersionNegotiation.isOlder(exchange.pathParameter(API_VERSION), version);
    }

    /** Credentials for an image's registry; empty if the header is missing or does not hold a JSON object. */
    public String registryAuth() {
        return exchange.header("X-Registry-Auth")
                .filter(header -> decoded(header).isObject())
                .orElse("");
    }

    /** The JSON in a header; a missing node if it holds none. */
    public static JsonNode decoded(String base64) {
        try {
            // Both alphabets, with or without padding: clients differ.
            String urlSafe = base64.replace('+', '-').replace('/', '_').replace("=", "");
            return DockerJson.MAPPER.readTree(Base64.getUrlDecoder().decode(urlSafe));
        } catch (IOException | IllegalArgumentException _) {
            return JsonNodeFactory.instance.missingNode();
        }
    }

    public <M extends Message> M body(Form<M> form) {
        return form.read(body(), "");
    }

    /** The body as a JSON tree. */
    public JsonNode body() {
        return json(MAX_BODY_BYTES)
                .orElseThrow(() -> new HttpFailure(400, "invalid JSON: got EOF while reading request body"));
    }

    /** A body that may be missing. Docker reads the names of its fields in any case, and clients rely on that. */
    public JsonNode options() {
        JsonNode body = json(MAX_OPTIONS_BYTES).filter(sent -> !sent.isNull()).orElseGet(DockerJson::object);
        if (!body.isObject()) {
            throw new HttpFailure(400, "invalid JSON: not an object");
        }
        var fields = new TreeMap<String, JsonNode>(String.CASE_INSENSITIVE_ORDER);
        body.forEachEntry(fields::put);
        return new ObjectNode(JsonNodeFactory.instance, fields);
    }

    private Optional<JsonNode> json(int maxBytes) {
        try {
            byte[] bytes = exchange.bodyBytes(maxBytes);
            if (bytes.length == 0) {
                return Optional.empty();
            }
            String type = exchange.header("Content-Type").orElse("");
            if (!type.split(";", 2)[0].strip().equalsIgnoreCase("application/json")) {
                throw new HttpFailure(
                        400, "unsupported Content-Type header (" + type + "): must be 'application/json'");
            }
            return Optional.of(DockerJson.MAPPER.readTree(bytes));
        } catch (JsonProcessingException e) {
            throw new HttpFailure(400, "invalid JSON: " + e.getOriginalMessage());
        } catch (IOException e) {
            throw new HttpFailure(400, "cannot read the request's body: " + e.getMessage());
        }
    }

    /** Interrupts any wait of this thread when the client disconnects. */
    public void interruptOnDisconnect() {
        exchange.onClientGone(Thread.currentThread()::interrupt);
    }

    public void respond(JsonNode body) throws IOException {
        respond(200, body);
    }

    public void respond(int status, JsonNode body) throws IOException {
        exchange.respond(status, "application/json", DockerJson.bytes(body));
    }
}

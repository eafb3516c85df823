package dev.muster.docker.request;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import dev.muster.api.Filter;
import dev.muster.api.LetterCase;
import dev.muster.docker.form.Form;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A request of a Docker client. Invalid values are refused with status 400. */
public record DockerRequest(Exchange exchange) {
    /** A config of the largest size is 1.4 MB in base64. */
    private static final int MAX_BODY_BYTES = 8 << 20;

    /** The path parameter that holds the version of the API which the client speaks. */
    public static final String API_VERSION = "api-version";

    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final Set<String> NO = Set.of("", "0", "no", "false", "none");

    /** The id or name in the path. */
    public String id() {
        return exchange.pathParameter("id");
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
                throw new HttpFailure(400, "invalid value for " + parameter + ": " + word + ": it is true or false");
        };
    }

    public List<Filter> filters() {
        return DockerFilters.of(exchange);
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
    public Optional<Timestamp> time(String parameter) {
        String text = query(parameter);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        if (!text.matches("[0-9]{1,11}(\\.[0-9]{1,9})?")) {
            throw new HttpFailure(400, "invalid " + parameter + " '" + text + "': a number of seconds since 1970");
        }
        var seconds = new BigDecimal(text);
        int nanos = seconds.remainder(BigDecimal.ONE).movePointRight(9).intValue();
        return Optional.of(Timestamp.newBuilder()
                        .setSeconds(seconds.longValue())
                        .setNanos(nanos)
                        .build())
                .filter(time -> !time.equals(Timestamp.getDefaultInstance()));
    }

    /** Whether the client uses an older API version than the given one. */
    public boolean isOlderThan(String version) {
        return minor(exchange.pathParameter(API_VERSION)) < minor(version);
    }

    /** The major version is always 1. */
    private static int minor(String version) {
        return Integer.parseInt(version.substring(version.indexOf('.') + 1));
    }

    /** Credentials for an image's registry; empty if the header is missing or does not hold a JSON object. */
    public String registryAuth() {
        return exchange.header("X-Registry-Auth")
                .filter(DockerRequest::holdsAnObject)
                .orElse("");
    }

    private static boolean holdsAnObject(String base64) {
        try {
            // Both alphabets, with or without padding: clients differ.
            String urlSafe = base64.replace('+', '-').replace('/', '_').replace("=", "");
            return JSON.readTree(Base64.getUrlDecoder().decode(urlSafe)).isObject();
        } catch (IOException | IllegalArgumentException _) {
            return false;
        }
    }

    public <M extends Message> M body(Form<M> form) {
        return form.read(body(), "");
    }

    /** The body as a JSON tree. */
    public JsonNode body() {
        try {
            byte[] bytes = exchange.bodyBytes(MAX_BODY_BYTES);
            if (bytes.length == 0) {
                throw new HttpFailure(400, "invalid JSON: got EOF while reading request body");
            }
            String type = exchange.header("Content-Type").orElse("");
            if (!type.split(";", 2)[0].strip().equalsIgnoreCase("application/json")) {
                throw new HttpFailure(
                        400, "unsupported Content-Type header (" + type + "): must be 'application/json'");
            }
            return JSON.readTree(bytes);
        } catch (JsonProcessingException e) {
            throw new HttpFailure(400, "invalid JSON: " + e.getOriginalMessage());
        } catch (IOException e) {
            throw new HttpFailure(400, "cannot read the request's body: " + e.getMessage());
        }
    }
}

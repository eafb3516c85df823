package dev.muster.worker.image.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.dial.ServerResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An error response of a registry or of its token service. The message is the server's reason. */
public final class RegistryRefusal extends IOException {
    private static final long serialVersionUID = 1;
    private static final int MAX_BODY_BYTES = 64 << 10;
    private static final Set<Integer> TEMPORARY_STATUSES = Set.of(408, 500, 502, 503, 504);

    private final int status;

    RegistryRefusal(int status, String reason) {
        super(reason);
        this.status = status;
    }

    int status() {
        return status;
    }

    /** Whether the same request may succeed a moment later. */
    boolean passing() {
        return TEMPORARY_STATUSES.contains(status);
    }

    /** The message in an error body, in the form of registries, of Docker Hub or of OAuth. Closes the body. */
    static String reason(ServerResponse response) {
        try (InputStream body = response.body()) {
            JsonNode json =
                    new ObjectMapper().readTree(ShortResponse.read(body, MAX_BODY_BYTES, RegistrySession.ANSWER_LIMIT));
            String text = Stream.of("/errors/0/code", "/errors/0/message", "/details", "/error", "/error_description")
                    .map(field -> json.at(field).asText())
                    .filter(each -> !each.isBlank())
                    .collect(Collectors.joining(": "));
            return text.isEmpty() ? "status " + response.statusCode() : text;
        } catch (IOException e) {
            return "status " + response.statusCode();
        }
    }
}

package dev.muster.worker.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.container.SwarmMarks;
import dev.muster.dial.SocketHttp;
import dev.muster.dial.SocketHttp.Response;
import dev.muster.host.SizeText;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * The boundary to the API of the host's Docker. Paths have no version, so Docker answers in its newest. Thread-safe;
 * throws {@link RpcFailure}, with UNAVAILABLE if a repetition may help.
 *
 * @param ownSocket that of this daemon, which speaks the same API
 */
record DockerEngine(Path socket, Path ownSocket, String hostname) {
    static final JsonMapper JSON = new JsonMapper();

    /** Docker gives up on a swarm without a leader after 20 s, and then says why. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final int MAX_RESPONSE_BYTES = 64 << 20;

    static String encode(String text) {
        return URLEncoder.encode(text, UTF_8);
    }

    /** The query parameter that selects what has one of the values. */
    static String filter(String key, Collection<String> values) {
        return "filters=" + encode(JSON.valueToTree(Map.of(key, values)).toString());
    }

    JsonNode get(String path) {
        return json(send("GET", path, ""));
    }

    /** Empty if there is no such object. */
    Optional<JsonNode> find(String path) {
        var response = send("GET", path, "");
        return response.status() == 404 ? Optional.empty() : Optional.of(json(response));
    }

    JsonNode post(String path, Object body) {
        return json(send("POST", path, JSON.valueToTree(body).toString()));
    }

    /** The object may be missing, or in the middle of its removal, which only the text tells from other conflicts. */
    void delete(String path) {
        var response = send("DELETE", path, "");
        if (response.status() != 404 && !response.body().contains("already in progress")) {
            json(response);
        }
    }

    /** Two blocks of zeros are a tar archive without files. */
    void importEmptyImage(String name) {
        var response = send("POST", "/images/create?fromSrc=-&repo=" + encode(name), "\0".repeat(1024));
        if (response.status() != 200 || response.body().contains("\"errorDetail\"")) {
            throw refusal("could not import an empty image: " + response.body().strip());
        }
    }

    RpcFailure refusal(String predicate) {
        return new RpcFailure(RpcCode.FAILED_PRECONDITION, "Docker on " + hostname + " " + predicate);
    }

    RpcFailure unavailable(String predicate) {
        return new RpcFailure(RpcCode.UNAVAILABLE, "Docker on " + hostname + " " + predicate);
    }

    private Response send(String method, String path, String body) {
        try {
            if (Files.exists(socket) && Files.exists(ownSocket) && Files.isSameFile(socket, ownSocket)) {
                throw refusal("cannot be reached, because " + socket + SwarmMarks.OWN_SOCKET
                        + ": remove the package muster-docker, and start Docker");
            }
            return new SocketHttp(UnixDomainSocketAddress.of(socket), TIMEOUT, MAX_RESPONSE_BYTES)
                    .send(method, path, body);
        } catch (IOException e) {
            throw unavailable("does not answer at " + socket + " (" + e.getMessage() + "): check that it is running");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw unavailable("has not answered before the call was cancelled");
        }
    }

    private JsonNode json(Response response) {
        JsonNode json;
        try {
            json = JSON.readTree(response.body());
        } catch (IOException _) {
            throw unavailable(
                    "has sent a response that is incomplete, or larger than " + SizeText.of(MAX_RESPONSE_BYTES));
        }
        if (response.status() < 300) {
            return json;
        }
        // Docker's status codes do not tell these cases apart.
        var message = json.path("message").asText("status " + response.status());
        if (message.contains("needs to be unlocked")) {
            throw refusal("is locked: run `docker swarm unlock` there");
        }
        if (message.contains("not a swarm manager") && !message.contains("being prepared")) {
            throw refusal("is not a manager of a swarm: use a host on which `docker node ls` works");
        }
        throw response.status() >= 500 || message.contains("out of sequence")
                ? unavailable("has failed: " + message)
                : refusal("has refused a request: " + message);
    }
}

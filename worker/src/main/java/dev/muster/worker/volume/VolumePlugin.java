package dev.muster.worker.volume;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketAddress;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A plugin that speaks Docker's protocol for volumes: JSON by HTTP POST, on one connection for each call. Thread-safe;
 * every call has a time limit. Throws {@link VolumeFailure}: of the kind {@code INVALID} if the plugin has refused.
 * With any other kind it is unknown whether the call had an effect.
 */
record VolumePlugin(String name, SocketAddress address, Duration timeout) {
    private static final ObjectMapper JSON = JsonMapper.builder().build();
    private static final int MAX_ANSWER_BYTES = 1 << 20;
    private static final int MAX_REASON_LENGTH = 500;
    private static final Pattern ANSWER = Pattern.compile("(?s)HTTP/1[.][01] (\\d{3}).*?\r\n\r\n(.*)");

    /** The handshake. Returns whether the plugin is one for volumes. */
    boolean activate() {
        return call("Plugin.Activate", "the handshake", Map.of())
                .path("Implements")
                .valueStream()
                .anyMatch(kind -> kind.asText().equals("VolumeDriver"));
    }

    /** Whether its socket takes connections. A plugin that has crashed leaves the file behind. */
    boolean listens() {
        try {
            return exchange("a connection", new byte[0]).isEmpty();
        } catch (VolumeFailure _) {
            return false;
        }
    }

    /** Creates the volume unless the plugin has it. */
    void create(String volume, Map<String, String> options) {
        if (!has(volume)) {
            call("VolumeDriver.Create", "creating volume " + volume, Map.of("Name", volume, "Opts", options));
        }
    }

    /** The protocol does not tell a missing volume from other errors. */
    private boolean has(String volume) {
        try {
            return call("VolumeDriver.Get", "finding volume " + volume, Map.of("Name", volume))
                    .hasNonNull("Volume");
        } catch (VolumeFailure e) {
            if (e.kind() == VolumeFailure.Kind.INVALID) {
                return false;
            }
            throw e;
        }
    }

    /** Returns where the content is on this host. Not repeatable: a user's mount needs its unmount first. */
    Path mount(String volume, String user) {
        var what = "mounting volume " + volume;
        var path = call("VolumeDriver.Mount", what, Map.of("Name", volume, "ID", user))
                .path("Mountpoint")
                .asText();
        if (!path.startsWith("/") || path.indexOf(0) >= 0) {
            throw failure(VolumeFailure.Kind.UNSUPPORTED, what, "its response has no absolute path");
        }
        return Path.of(path);
    }

    void unmount(String volume, String user) {
        call("VolumeDriver.Unmount", "unmounting volume " + volume, Map.of("Name", volume, "ID", user));
    }

    void remove(String volume) {
        if (has(volume)) {
            call("VolumeDriver.Remove", "removing volume " + volume, Map.of("Name", volume));
        }
    }

    private JsonNode call(String method, String what, Map<String, Object> arguments) {
        var body = JSON.valueToTree(arguments).toString();
        // With HTTP/1.0 the answer has no chunks, and ends with the connection.
        var request = "POST /" + method + " HTTP/1.0\r\nHost: plugin\r\n"
                + "Accept: application/vnd.docker.plugins.v1.2+json\r\nContent-Type: application/json\r\n"
                + "Content-Length: " + body.getBytes(UTF_8).length + "\r\n\r\n" + body;
        var answer = ANSWER.matcher(exchange(what, request.getBytes(UTF_8)));
        if (!answer.matches()) {
            throw failure(VolumeFailure.Kind.IO, what, "it closed the connection without a response");
        }
        JsonNode json;
        try {
            json = JSON.readTree(answer.group(2));
        } catch (IOException _) {
            throw failure(VolumeFailure.Kind.INVALID, what, answer.group(2).strip());
        }
        var error = json.path("Err").asText("");
        if (!error.isEmpty() || !answer.group(1).equals("200")) {
            throw failure(VolumeFailure.Kind.INVALID, what, error.isEmpty() ? "status " + answer.group(1) : error);
        }
        return json;
    }

    /** Without a request it only connects. */
    private String exchange(String what, byte[] request) {
        try {
            return SocketRequests.send(address, request, timeout, MAX_ANSWER_BYTES);
        } catch (IOException e) {
            throw failure(VolumeFailure.Kind.IO, what, String.valueOf(e.getMessage()));
        } catch (UncheckedIOException | UnresolvedAddressException e) {
            throw failure(VolumeFailure.Kind.IO, what, "is it running at " + address + "? " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw failure(VolumeFailure.Kind.IO, what, "the call was interrupted");
        }
    }

    private VolumeFailure failure(VolumeFailure.Kind kind, String what, String reason) {
        return new VolumeFailure(
                kind,
                "volume plugin " + name + " failed in " + what + ": "
                        + reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH)));
    }
}

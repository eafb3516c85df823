package dev.muster.worker.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.dial.SocketHttp;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * A plugin that speaks Docker's protocol for volumes: JSON by HTTP POST, on one connection for each call. Thread-safe;
 * every call has a time limit. Throws {@link VolumeFailure}: of the kind {@code INVALID} if the plugin has refused.
 * With any other kind it is unknown whether the call had an effect.
 */
record VolumePlugin(String name, SocketAddress address, Duration timeout) {
    private static final ObjectMapper JSON = JsonMapper.builder().build();
    private static final int MAX_ANSWER_BYTES = 1 << 20;
    private static final int MAX_REASON_LENGTH = 500;
    private static final String ACCEPT = "Accept: application/vnd.docker.plugins.v1.2+json";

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
            http().connect();
            return true;
        } catch (IOException _) {
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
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

    /** Whether the plugin says that each host has its own volumes. It need not answer this call. */
    boolean isOfOneHost() {
        try {
            return call("VolumeDriver.Capabilities", "telling its scope", Map.of())
                    .at("/Capabilities/Scope")
                    .asText()
                    .equals("local");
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
        var response = send(method, what, JSON.valueToTree(arguments).toString());
        JsonNode json;
        try {
            json = JSON.readTree(response.body());
        } catch (IOException _) {
            throw failure(VolumeFailure.Kind.INVALID, what, response.body().strip());
        }
        var error = json.path("Err").asText("");
        if (!error.isEmpty() || response.status() != 200) {
            throw failure(VolumeFailure.Kind.INVALID, what, error.isEmpty() ? "status " + response.status() : error);
        }
        return json;
    }

    private SocketHttp http() {
        return new SocketHttp(address, timeout, MAX_ANSWER_BYTES);
    }

    private SocketHttp.Response send(String method, String what, String body) {
        try {
            return http().send("POST", "/" + method, body, ACCEPT);
        } catch (SocketTimeoutException | EOFException e) {
            throw failure(VolumeFailure.Kind.IO, what, String.valueOf(e.getMessage()));
        } catch (IOException e) {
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

package dev.muster.manager.dashboard;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.http.Exchange;
import dev.muster.http.Gzip;
import dev.muster.http.HttpFailure;
import dev.muster.stack.schema.StackOutline;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Scripts, style sheets, and the keys that the editor completes. Their addresses contain a hash of all files, so
 * browsers may cache them forever.
 */
final class Assets {
    private static final String SCRIPT = "text/javascript; charset=utf-8";
    private static final String STYLE = "text/css; charset=utf-8";
    private static final String OUTLINE = "stack-outline.json";

    private static final List<String> NAMES = List.of(
            "muster.css",
            "live.js",
            "session.js",
            "editor.js",
            "editor.css",
            "yaml-editor.js",
            "completion.js",
            "follow.js",
            "draft.js",
            "uploads.js",
            "services.js",
            "service-form.js",
            "settings.js",
            "form-fields.js",
            "columns.js",
            "contents.js",
            "task.js",
            "charts.js",
            "logs.js",
            "forms.js",
            "frame.js",
            "search.js",
            "times.js",
            "invited.js",
            "sign-in.css",
            "shell.js",
            "socket.js",
            "log-stream.js",
            "vendor/idiomorph.min.js",
            "vendor/codemirror.mjs",
            "vendor/xterm.mjs",
            "vendor/xterm.css",
            "vendor/uplot.min.js",
            "vendor/uplot.css",
            "vendor/addon-fit.mjs");

    private final Map<String, byte[]> files = new TreeMap<>();
    private final String hash;

    Assets() {
        for (String name : NAMES) {
            files.put(name, read(name));
        }
        files.put(OUTLINE, outline());
        hash = Hashes.of(files.values().toArray(byte[][]::new));
    }

    private static byte[] read(String name) {
        try (InputStream in = Assets.class.getResourceAsStream("/dashboard/" + name)) {
            return Objects.requireNonNull(in, name).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] outline() {
        try {
            return new JsonMapper().writeValueAsBytes(StackOutline.ofFile());
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A file's path from the root of the site. */
    String address(String name) {
        return "/assets/" + hash + "/" + name;
    }

    void send(Exchange exchange) throws IOException {
        String prefix = "/assets/" + hash + "/";
        String name = exchange.path().startsWith(prefix) ? exchange.path().substring(prefix.length()) : "";
        byte[] file = files.get(name);
        if (file == null) {
            throw new HttpFailure(404, "page not found");
        }
        exchange.responseHeader("Cache-Control", "public, max-age=31536000, immutable");
        String type = name.equals(OUTLINE) ? "application/json" : name.endsWith(".css") ? STYLE : SCRIPT;
        Gzip.respond(exchange, type, file);
    }
}

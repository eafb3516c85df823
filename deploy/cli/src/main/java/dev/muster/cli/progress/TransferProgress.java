package dev.muster.cli.progress;

import dev.muster.api.text.JsonValue;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.console.Console;
import dev.muster.cli.json.Json;
import dev.muster.host.SizeText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Shows the daemon's progress messages for an image transfer, one line per layer. On a terminal the lines are redrawn
 * in place, with numbers.
 */
public final class TransferProgress {

    private final Console console;
    private final boolean quiet;
    private final Map<String, String> layers = new LinkedHashMap<>();
    private Screen screen;
    private String digest = "";

    /** @param quiet whether only errors are shown */
    public TransferProgress(Console console, boolean quiet) {
        this.console = console;
        this.quiet = quiet;
        this.screen = new Screen(console);
    }

    /** Shows messages until they end; fails with the daemon's message if the last one is an error. */
    public void show(InputStream messages) throws IOException {
        var lines = new BufferedReader(new InputStreamReader(messages, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (!line.isBlank()) {
                show(parse(line));
            }
        }
    }

    /** The digest of the image that was pushed, or loaded without a name. */
    public String digest() {
        if (digest.isEmpty()) {
            throw new CommandFailure("the daemon has not reported the image's digest");
        }
        return digest;
    }

    private static JsonValue parse(String line) throws IOException {
        try {
            return Json.read(line);
        } catch (IllegalArgumentException failure) {
            throw new IOException("a message that is " + failure.getMessage(), failure);
        }
    }

    private void show(JsonValue message) {
        String error = message.text("error");
        if (!error.isEmpty()) {
            throw new CommandFailure(error);
        }
        Stream.of(
                        message.text("aux", "Digest"),
                        message.text("stream").replace("Loaded image ID:", "").strip())
                .filter(text -> text.startsWith("sha256:"))
                .findFirst()
                .ifPresent(found -> digest = found);
        String status = message.text("status");
        String id = message.text("id");
        if (quiet) {
            return;
        }
        if (id.isEmpty()) {
            String text = status.isEmpty() ? message.text("stream").strip() : status;
            if (!text.isEmpty()) {
                layers.clear();
                screen = new Screen(console);
                console.print(text);
            }
            return;
        }
        JsonValue numbers = message.at("progressDetail");
        long total = numbers.number("total");
        if (total > 0 && !console.colours()) {
            return;
        }
        String count = total > 0 ? " " + SizeText.onDisk(numbers.number("current")) + "/" + SizeText.onDisk(total) : "";
        layers.put(id, status + count);
        screen.draw(layers.entrySet().stream()
                .map(layer -> new View.Line(layer.getKey(), layer.getValue()))
                .toList());
    }
}

package dev.muster.worker.health;

import dev.muster.api.text.ShownText;
import java.time.Instant;

/**
 * A finished probe, as users see it.
 *
 * @param exitCode -1 if it was not started or timed out
 * @param output the beginning of its output
 */
public record ProbeRecord(Instant start, Instant end, int exitCode, String output) {
    /** This many characters are shown from the end of the output, where programs usually print their errors. */
    private static final int SHOWN = 200;

    /** A one-line summary for users. */
    public String inShort() {
        var line = ShownText.line(output.strip());
        if (line.isEmpty()) {
            return "its health check exited with code " + exitCode + " and no output";
        }
        return line.length() <= SHOWN ? line : "…" + line.substring(line.length() - SHOWN);
    }
}

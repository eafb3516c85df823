package dev.muster.manager.monitoring.metrics;

import dev.muster.metrics.Families;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Metrics as Prometheus reads them. */
public final class Scraped {
    private Scraped() {}

    /** The samples whose names begin so. */
    public static List<String> lines(Families families, String prefix) {
        var out = new ByteArrayOutputStream();
        try {
            families.write(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith(prefix))
                .toList();
    }
}

package dev.muster.metrics;

import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** The metrics of one moment, under their Prometheus names. Not thread-safe. */
public final class Families {
    private final Map<String, Family> byName = new HashMap<>();

    /**
     * A value that goes up and down. Any name is allowed, even one that ends in {@code _total}: swarm has such gauges.
     */
    public Family gauge(String name, String help, String... labels) {
        return family(name, help, "gauge", labels);
    }

    /**
     * A value that starts at 0 and only grows.
     *
     * @param name ends in {@code _total}
     */
    public Family counter(String name, String help, String... labels) {
        return family(name, help, "counter", labels);
    }

    private Family family(String name, String help, String type, String... labels) {
        return byName.computeIfAbsent(name, _ -> new Family(name, help, type, labels));
    }

    /**
     * Writes all metrics that have samples, in Prometheus' text format 0.0.4. Prometheus' own library is too slow for
     * tens of thousands of series, because it checks and sorts the labels of each sample.
     */
    public void write(OutputStream out) throws IOException {
        for (var family : new TreeMap<>(byName).values()) {
            family.write(out);
        }
    }
}

package dev.muster.net.sandbox;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Sandboxes that have permanently lost their network. Each loss is kept until a listener has been told. Thread-safe.
 */
public final class LostSandboxes {
    static final String GONE = "its network is gone: files or mounts below the run directory have been removed";

    private final Map<String, String> unreported = new TreeMap<>();
    private Optional<BiConsumer<String, String>> listener = Optional.empty();

    synchronized void add(String id, String why) {
        unreported.put(id, why);
        report();
    }

    public synchronized void listen(BiConsumer<String, String> next) {
        listener = Optional.of(next);
        report();
    }

    private void report() {
        listener.ifPresent(consumer -> {
            unreported.forEach(consumer);
            unreported.clear();
        });
    }
}

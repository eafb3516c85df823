package dev.muster.net.sandbox;

import dev.muster.api.PortProtocol;
import dev.muster.net.link.KernelException;
import dev.muster.net.link.NamespacePins;
import dev.muster.net.link.OpenPorts;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Tells on which ports containers listen. Thread-safe without the overlay's lock, so that asking delays no start of a container. */
public final class SandboxListeners implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(SandboxListeners.class.getName());

    private final NamespacePins pins;
    private final Map<String, OpenPorts> asked = new HashMap<>();
    private boolean closed;

    public SandboxListeners(NamespacePins pins) {
        this.pins = pins;
    }

    /** Empty if there is no such sandbox, or the kernel does not tell. */
    public Optional<Set<Integer>> of(String id, PortProtocol protocol) {
        try {
            return socket(id).flatMap(ports -> ports.list(protocol));
        } catch (KernelException e) {
            LOG.log(System.Logger.Level.DEBUG, "the ports of container {0} are unknown: {1}", id, e.getMessage());
            return Optional.empty();
        }
    }

    private synchronized Optional<OpenPorts> socket(String id) {
        if (!closed && !asked.containsKey(id)) {
            try (var namespace = pins.open(SandboxBuilder.PIN_PREFIX + id)) {
                asked.put(id, OpenPorts.of(namespace));
            }
        }
        return Optional.ofNullable(asked.get(id));
    }

    /** To be called after the sandbox has been removed. */
    public synchronized void forget(String id) {
        Optional.ofNullable(asked.remove(id)).ifPresent(OpenPorts::close);
    }

    @Override
    public synchronized void close() {
        closed = true;
        asked.values().forEach(OpenPorts::close);
        asked.clear();
    }
}

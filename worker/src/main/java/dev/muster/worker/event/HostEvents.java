package dev.muster.worker.event;

import dev.muster.api.node.HostEvent;
import java.util.Map;
import java.util.function.Consumer;

/** Collects the events of the worker's components. Any thread. */
public final class HostEvents {
    private volatile Consumer<HostEvent> listener = _ -> {};

    /** Sets the only listener, which must return quickly. */
    public void passTo(Consumer<HostEvent> next) {
        listener = next;
    }

    public void container(String action, String id, Map<String, String> attributes) {
        listener.accept(new HostEvent("container", action, id, attributes));
    }

    public void network(String action, String id, Map<String, String> attributes) {
        listener.accept(new HostEvent("network", action, id, attributes));
    }

    public void image(String action, String id, String name) {
        listener.accept(new HostEvent("image", action, id, Map.of("name", name)));
    }

    public void volume(String action, String name) {
        listener.accept(new HostEvent("volume", action, name, Map.of("driver", "local")));
    }
}

package dev.muster.api.node;

import java.util.Map;

/**
 * An event of a container, an image or a volume of one host, in the terms of Docker's events.
 *
 * @param action a word, sometimes with a detail after a colon: {@code health_status: healthy}
 */
public record HostEvent(String type, String action, String id, Map<String, String> attributes) {}

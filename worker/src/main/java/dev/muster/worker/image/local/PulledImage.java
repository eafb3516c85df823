package dev.muster.worker.image.local;

/**
 * An image that was pulled from its registry.
 *
 * @param downloaded whether the name is new or now refers to a different image
 */
public record PulledImage(String digest, boolean downloaded) {}

package dev.muster.worker.image.local;

/**
 * The result of a push.
 *
 * @param bytes the size of the document with that digest
 * @param ofIndex whether only this node's image was pushed, because the other images of its index are not present
 */
public record PushedImage(String digest, long bytes, boolean ofIndex) {}

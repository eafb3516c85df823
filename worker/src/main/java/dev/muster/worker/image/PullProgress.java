package dev.muster.worker.image;

/** A listener for the progress of a pull. Called often and from several threads; must return quickly. */
@FunctionalInterface
public interface PullProgress {

    /** The phase of one layer. */
    enum Phase {
        PRESENT,
        WAITING,
        DOWNLOADING,
        DOWNLOADED,
        UNPACKED
    }

    /**
     * Reports the progress of one layer.
     *
     * @param layer digest of the layer's blob
     * @param doneBytes downloaded so far, of {@code totalBytes}
     */
    void layer(String layer, Phase phase, long doneBytes, long totalBytes);

    /** Reports that a download begins (1) or has ended (-1). */
    default void downloads(int change) {}

    /** The same for the unpacking of a layer, which reports nothing in between. */
    default void unpacks(int change) {}

    static PullProgress ignored() {
        return (layer, phase, doneBytes, totalBytes) -> {};
    }
}

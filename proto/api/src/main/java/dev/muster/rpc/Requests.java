package dev.muster.rpc;

import java.io.IOException;
import java.util.Optional;

/** The messages of a streaming request, in order. */
@FunctionalInterface
public interface Requests<Q> {
    /**
     * Waits for the next one.
     *
     * @return empty when the caller has sent all
     * @throws IOException when the stream breaks off
     */
    Optional<Q> next() throws IOException;
}

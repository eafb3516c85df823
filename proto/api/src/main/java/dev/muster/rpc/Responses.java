package dev.muster.rpc;

import java.io.IOException;

/** Takes the messages of a streaming answer one by one. It may be slow, and then the sender waits. */
@FunctionalInterface
public interface Responses<R> {
    /**
     * Sends one.
     *
     * @throws IOException when the caller has gone
     */
    void send(R response) throws IOException;
}

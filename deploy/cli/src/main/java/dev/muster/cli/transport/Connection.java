package dev.muster.cli.transport;

/** A connection to the daemon, used by one thread. Reads and writes have a timeout, unless it is turned off. */
interface Connection extends DockerStreams.Attached {

    /**
     * Turns the timeout off, for streams that may be silent for days. From then on, one thread may read while another
     * writes and a third closes.
     */
    void waitForever();

    /** Whether opening a connection costs so much more than a call that this one should be reused for the next call. */
    boolean isReusable();
}

package dev.muster.net.lb;

/** How long a translated TCP connection may be silent after one side has finished sending. */
final class HalfClosed {
    /**
     * A part of a timeout policy. The kernel's minute loses the answer to a slow request. The five days of an open
     * connection would fill the table with clients that vanish after the server has closed.
     */
    static final String POLICY = "close_wait : 3600";

    private HalfClosed() {}
}

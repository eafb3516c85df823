package dev.muster.manager.control.request;

import dev.muster.api.Meta;

/**
 * Checks that a client that changes a spec has seen the spec's last change. An object's version also grows with status
 * changes (update progress, node heartbeats), and those are no reason to refuse a request. Pure.
 */
public final class VersionCheck {
    private VersionCheck() {}

    /**
     * Refuses a request whose client has not seen the current spec.
     *
     * @param read the version that the request is based on
     * @param specChangedAfter the version that the last change of the spec was based on; a client that read this
     *     version or an earlier one has not seen the change
     */
    public static void require(long read, Meta meta, long specChangedAfter) {
        if (read <= specChangedAfter || read > meta.getVersion()) {
            throw ControlFailure.outOfSequence();
        }
    }
}

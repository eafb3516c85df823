package dev.muster.pki;

import java.time.Instant;

/** Nodes that were removed or demoted and still have a certificate. */
@FunctionalInterface
public interface RevokedNodes {
    /** Bars no node. */
    RevokedNodes NONE = (_, _) -> false;

    /**
     * Whether the node's certificate is outdated.
     *
     * @param certified the start of the certificate's validity
     */
    boolean test(String nodeId, Instant certified);
}

package dev.muster.manager.state.query;

import dev.muster.api.Node;
import dev.muster.api.Timestamps;
import java.time.Duration;
import java.time.Instant;

/** Says whether a node may renew a certificate that is no longer valid. Pure. */
public final class NodeRenewal {
    /** For how long after the expiry a worker needs no approval. It limits what a discarded disk is good for. */
    public static final Duration GRACE = Duration.ofDays(180);

    /** For how long an approval waits for its node. */
    public static final Duration APPROVAL = Duration.ofDays(1);

    private NodeRenewal() {}

    /** The end of the last certificate that the node has reported. */
    public static Instant expiry(Node node) {
        return Timestamps.instant(node.getDescription().getCertificateExpiresAt());
    }

    public static boolean hasExpired(Node node, Instant now) {
        return node.getDescription().hasCertificateExpiresAt() && now.isAfter(expiry(node));
    }

    /** Whether the node has had a later certificate than the one that ends at this time. */
    public static boolean isReplaced(Node node, Instant expiry) {
        return expiry.isBefore(expiry(node));
    }

    /** For the certificate that ends at this time. Managers have no time limit: they hold the cluster's keys anyway. */
    public static boolean needsApproval(Node node, Instant expiry, Instant now) {
        var approval = node.getRenewalApproval();
        boolean approved = now.isBefore(Timestamps.instant(approval.getUntil()))
                && approval.getCertificateExpiresAt()
                        .equals(node.getDescription().getCertificateExpiresAt());
        return !approved && (isReplaced(node, expiry) || (!node.hasManagerStatus() && now.isAfter(expiry.plus(GRACE))));
    }

    public static String approvalCommand(Node node) {
        return "muster node approve " + node.getId();
    }
}

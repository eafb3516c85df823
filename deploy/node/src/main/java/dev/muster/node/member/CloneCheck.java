package dev.muster.node.member;

import dev.muster.manager.consensus.membership.ManagerProbe;
import dev.muster.node.host.Host;
import dev.muster.node.host.HostAddresses;
import dev.muster.pki.TlsContexts;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Whether this host is a clone of its node. The leader says so, but a manager has to know before it starts Raft, where it
 * would vote for itself in the original's name. Any thread; blocks for seconds if the host lacks its address.
 */
final class CloneCheck {
    private final String nodeId;
    private final Membership membership;
    private final Supplier<HostAddresses> addresses;
    private final ManagerReach.Probe probe;
    private final AddressGuard guard;

    /** It lasts until the leader accepts this host, because the original is silent whenever it restarts. */
    private volatile String finding = "";

    CloneCheck(
            String nodeId,
            Membership membership,
            Supplier<HostAddresses> addresses,
            ManagerReach.Probe probe,
            AddressGuard guard) {
        this.nodeId = nodeId;
        this.membership = membership;
        this.addresses = addresses;
        this.probe = probe;
        this.guard = guard;
    }

    static CloneCheck of(Host host, Membership membership, TlsContexts tls) {
        return new CloneCheck(
                tls.identity().nodeId(),
                membership,
                () -> Memberships.addresses(host),
                address -> new ManagerProbe(tls).identify(address, Optional.empty()),
                AddressGuard.of(host.options().dataDir, membership));
    }

    AddressGuard guard() {
        return guard;
    }

    boolean addressMissing() {
        return !Memberships.fits(membership, addresses.get());
    }

    void refused(String reason) {
        finding = reason;
    }

    void accepted() {
        finding = "";
    }

    /** Says that this host is a clone, and what to do; empty if that is not known. Does not block. */
    String finding() {
        return guard.original().isEmpty()
                ? finding
                : advice(", whose MAC address is " + guard.original(), "give it its own IP address, ")
                        + ". To replace the original instead, switch that off and restart musterd here";
    }

    private String advice(String detail, String step) {
        return "this host is a clone of node " + nodeId + " at " + Memberships.advertisedHost(membership) + detail
                + ". To make it a new node, run 'muster swarm leave --force' here, " + step
                + "remove its copies of the volumes, and join again. That does not affect the original";
    }

    /** The same after looking for the original, which a host without the address finds only if it is a manager. */
    String search() {
        // Again afterwards: a VPN may have come up, and this host may have answered itself.
        if (!guard.isClone() && finding.isEmpty() && addressMissing() && originalAnswers() && addressMissing()) {
            finding = advice("", "");
        }
        return finding();
    }

    private boolean originalAnswers() {
        try {
            return probe.identify(membership.advertiseAddress()).equals(nodeId);
        } catch (IOException silent) {
            return false;
        }
    }

    /** Why the manager must not start; empty if it may. Without its address, other managers could not reach it anyway. */
    String managerObstacle() {
        var found = search();
        boolean alone = membership.managers().stream().allMatch(membership.advertiseAddress()::equals);
        return !found.isEmpty() || alone ? found : Memberships.problem(addresses.get(), membership);
    }
}

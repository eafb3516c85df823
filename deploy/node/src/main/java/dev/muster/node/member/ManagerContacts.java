package dev.muster.node.member;

import dev.muster.api.Peer;
import dev.muster.manager.assembly.ManagerNode;
import dev.muster.node.host.Host;
import java.util.List;
import java.util.stream.Stream;

/** The managers that this host knows, and the order in which it contacts them. Any thread. */
final class ManagerContacts {
    private final Host host;
    private final String nodeId;
    private final LocalManager manager;
    private final MembershipFile file;
    private volatile Membership membership;

    ManagerContacts(Host host, String nodeId, Membership membership, LocalManager manager, MembershipFile file) {
        this.host = host;
        this.nodeId = nodeId;
        this.membership = membership;
        this.manager = manager;
        this.file = file;
    }

    Membership membership() {
        return membership;
    }

    /** Stores the list that a manager has sent, also for the next start of the daemon. */
    synchronized void learn(List<Peer> managers) {
        List<String> addresses = managers.stream().map(Peer::getAddress).toList();
        if (!addresses.isEmpty()) {
            membership = membership.withManagers(addresses);
            file.keep(membership);
        }
    }

    /** The other managers have this manager's new address. */
    synchronized void moved() {
        membership = membership.withMoving(false);
        file.keep(membership);
    }

    List<Peer> all() {
        List<Peer> own = manager.node().map(ManagerNode::managers).orElse(List.of());
        return own.isEmpty() ? host.worker().managers() : own;
    }

    /** HOST:PORT of all managers except this host. */
    List<String> others() {
        var known =
                all().stream().filter(peer -> !peer.getNodeId().equals(nodeId)).map(Peer::getAddress);
        return Stream.concat(known, membership.managers().stream())
                .filter(address -> !address.equals(membership.advertiseAddress()))
                .distinct()
                .toList();
    }

    /**
     * The managers to ask for a certificate. This host's own manager comes last, because it may just have been removed.
     */
    List<String> ownLast() {
        return Stream.concat(others().stream(), own()).toList();
    }

    /** The managers to ask for a session. A manager tries its own endpoint first. */
    List<String> ownFirst() {
        return manager.running() ? Stream.concat(own(), others().stream()).toList() : membership.managers();
    }

    private Stream<String> own() {
        return manager.running()
                ? Stream.of(Memberships.ownEndpoint(Memberships.addresses(host), membership))
                : Stream.of();
    }
}

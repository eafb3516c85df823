package dev.muster.node.member;

import dev.muster.api.Peer;
import dev.muster.api.SetAddressRequest;
import dev.muster.api.SetAddressResponse;
import dev.muster.host.Sleep;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.node.host.Host;
import dev.muster.node.host.HostAddresses;
import dev.muster.pki.ManagerAddress;
import dev.muster.rpc.RpcCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * {@code node set-address}: checks the new address, restarts the member on it, and waits until the cluster uses it. If
 * that fails and the old address still exists, the node goes back. A manager keeps its role and its log at all times.
 * Runs inside {@link ClusterPart#change}.
 */
public record AddressChange(Host host, ClusterPart part) {
    private static final System.Logger LOG = System.getLogger(AddressChange.class.getName());

    /** Enough for an election and for trying dead addresses. Twice this is less than the managers wait for a restart. */
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** Returns when the node is ready at the new address, and otherwise throws {@link ControlFailure}. */
    public SetAddressResponse run(SetAddressRequest request) {
        Member member = part.requireMember();
        member.requireOriginal();
        boolean manager = part.isManager();
        HostAddresses addresses = Memberships.addresses(host);
        Membership before = member.membership();
        Membership next = Memberships.moved(addresses, before, request);
        boolean moves = !next.advertiseAddress().equals(before.advertiseAddress());
        if (manager && moves) {
            next = next.withMoving(true);
        }
        String ip = Memberships.advertisedHost(next);
        ManagerReach reach = reach(member, ip, addresses, request);
        reach.refusal(manager).ifPresent(why -> {
            throw new ControlFailure(RpcCode.FAILED_PRECONDITION, why + ". Nothing was changed");
        });
        LOG.log(
                System.Logger.Level.INFO,
                "this node moves from {0} to {1}, data path {2}",
                before.advertiseAddress(),
                next.advertiseAddress(),
                next.dataPathAddress());
        Optional<String> missing = restart(before, next);
        if (missing.isPresent()) {
            throw ControlFailure.unavailable(
                    "this node is not ready at " + ip + ": " + missing.get() + ". " + undo(before, next));
        }
        var response = SetAddressResponse.newBuilder().setAddress(ip).setDataPathAddress(next.dataPathAddress());
        reach.warning(host.worker().managers()).ifPresent(response::addWarnings);
        if (manager
                && moves
                && reach.others().isEmpty()
                && part.states()
                        .filter(states -> states.current().nodes().size() > 1)
                        .isPresent()) {
            response.addWarnings(forWorkers(addresses, before, next));
        }
        return response.build();
    }

    /** See {@link #await}. The candidates of floating addresses know each other by their data path addresses. */
    private Optional<String> restart(Membership before, Membership next) {
        Supplier<Optional<String>> restart = () -> await(part.restart(next));
        return next.dataPathAddress().equals(before.dataPathAddress())
                ? restart.get()
                : host.worker().containers().node().addresses().afterHandover(restart);
    }

    private ManagerReach reach(Member member, String ip, HostAddresses addresses, SetAddressRequest request) {
        List<String> given = request.getManagersList().stream()
                .map(one -> ManagerAddress.parse(one).text())
                .toList();
        // Behind NAT the host does not have its advertised address.
        Optional<String> from = Optional.of(ip).filter(addresses::has);
        var probe = member.probe();
        // The list of the last session: a manager that was restarted without a leader has an older one in its state.
        List<Peer> known = host.worker().managers();
        return ManagerReach.of(
                member.identity().nodeId(),
                ip,
                known.isEmpty() ? member.managers() : known,
                given,
                address -> probe.identify(address, from));
    }

    /** Goes back to the old addresses if they still exist, and says where the node is now. */
    private String undo(Membership before, Membership next) {
        boolean same = before.advertiseAddress().equals(next.advertiseAddress())
                && before.dataPathAddress().equals(next.dataPathAddress());
        HostAddresses addresses = Memberships.addresses(host);
        if (same || !Memberships.fits(before, addresses) || !addresses.has(before.dataPathAddress())) {
            return "It keeps trying: see 'muster info'";
        }
        LOG.log(System.Logger.Level.WARNING, "this node goes back to {0}", before.advertiseAddress());
        return "It has gone back to " + Memberships.advertisedHost(before)
                + await(part.restart(before.withMoving(next.moving())))
                        .map(why -> ", but is not ready there either: " + why)
                        .orElse("");
    }

    /** What is still missing after the timeout; empty as soon as the node is ready. */
    private Optional<String> await(Member member) {
        long deadline = host.sources().nanoTime().getAsLong() + TIMEOUT.toNanos();
        Optional<String> missing = missing(member);
        while (missing.isPresent()
                && host.sources().nanoTime().getAsLong() - deadline < 0
                && Sleep.trySleep(POLL_INTERVAL)) {
            missing = missing(member);
        }
        return missing.map(what -> member.problem().isEmpty() ? what : member.problem());
    }

    private Optional<String> missing(Member member) {
        if (member.membership().moving()
                || (part.isManager() && member.manager().isEmpty())) {
            return Optional.of("its manager has not caught up with the leader");
        }
        if (!member.awaitSession(Duration.ZERO) || !host.worker().connected()) {
            return Optional.of("the leader has not accepted it (the daemon's log says why)");
        }
        return host.worker()
                        .networks()
                        .dataPathAddress()
                        .equals(member.membership().dataPathAddress())
                ? Optional.empty()
                : Optional.of("its networks do not use the address (the daemon's log says why)");
    }

    private static String forWorkers(HostAddresses addresses, Membership before, Membership next) {
        String old = Memberships.advertisedHost(before);
        String command = "muster node set-address --manager " + next.advertiseAddress();
        return Memberships.stillAnswers(addresses, before, next)
                ? "this is the only manager, and workers learn its new address through the old one. Keep " + old
                        + " until 'muster node ls' shows them as Ready. On a worker that has missed it, run: " + command
                : "this is the only manager, and it no longer answers at " + old + ". Run this on each worker within"
                        + " 10 minutes, or its tasks are replaced: " + command;
    }
}

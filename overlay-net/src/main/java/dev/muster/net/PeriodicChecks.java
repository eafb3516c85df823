package dev.muster.net;

import static dev.muster.net.repair.KernelErrors.attempt;
import static dev.muster.net.repair.KernelErrors.tolerate;

import dev.muster.api.NodeProblem;
import dev.muster.net.host.HostSide;
import dev.muster.net.lease.LeaseLink;
import dev.muster.net.overlay.LocalNetworks;
import dev.muster.net.repair.Part;
import dev.muster.net.repair.RepairLoop;
import dev.muster.net.sandbox.Sandboxes;
import dev.muster.net.tunnel.Tunnels;
import java.util.ArrayList;
import java.util.List;

/** The overlay's periodic checks, in their order. Each one repairs its part, under the overlay's lock. */
record PeriodicChecks(HostSide host, Tunnels tunnels, LocalNetworks networks, Sandboxes sandboxes, LeaseLink leases) {
    static final Part LEASES = Part.of("the leases for failovers");

    /** Runs all checks, and adds their failures to the problems. */
    void run(List<NodeProblem> problems) {
        all().forEach(check ->
                attempt(problems, check.part(), () -> check.repair().run()));
    }

    List<RepairLoop.Check> all() {
        var checks = new ArrayList<>(networks.checks());
        checks.add(new RepairLoop.Check(Part.ofHost("the host's interfaces and rules"), host::repair));
        checks.add(new RepairLoop.Check(Part.of("bridge networks"), host.bridges()::repair));
        checks.add(new RepairLoop.Check(Part.of("host-mode ports for this node's containers"), () -> {
            host.repairHairpins();
            return false;
        }));
        checks.add(new RepairLoop.Check(LocalNetworks.encryption(networks.tables()), tunnels::repair));
        checks.add(new RepairLoop.Check(LEASES, leases::repair));
        checks.addAll(sandboxes.checks());
        checks.add(new RepairLoop.Check(Part.of("ports over IPv6"), this::repairIpv6));
        checks.add(new RepairLoop.Check(Part.of("leftovers"), () -> {
            networks.sweep();
            host.egress().sweep();
            return false;
        }));
        return checks;
    }

    private boolean repairIpv6() {
        boolean before = host.ipv6().active();
        try {
            return host.ipv6().repair();
        } finally {
            if (host.ipv6().active() != before) {
                tolerate("bridge networks", host.bridges()::repair);
                sandboxes.updateEntries(new ArrayList<>());
            }
        }
    }
}

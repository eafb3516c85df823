package dev.muster.manager.simulation.faults;

import dev.muster.api.LeaseGrant;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A node as a witness. Its addresses outlive the daemon but not the host's power; its waits end with the daemon. */
final class SimulatedWitness {
    private static final long WAIT = Duration.ofSeconds(20).toNanos();

    // In the kernel: its addresses, and the hosts to which it has a way back.
    private final Set<String> addresses = new HashSet<>();
    private final Set<String> homes = new HashSet<>();
    /** By task. */
    private Map<String, Revocation> revocations = Map.of();

    private record Revocation(long fence, long sinceNanos) {}

    boolean answers(String address, String homeAddress) {
        return addresses.contains(address) && homes.contains(homeAddress);
    }

    /**
     * Brings the kernel in line with the journal.
     *
     * @return the fences that it has applied for long enough, by task
     */
    Map<String, Long> apply(List<LeaseGrant> grants, long nowNanos) {
        var next = new HashMap<String, Revocation>();
        var revoked = new TreeMap<String, Long>();
        addresses.clear();
        homes.clear();
        for (var grant : grants) {
            if (grant.getFence() == 0) {
                addresses.add(grant.getAddress());
                homes.addAll(grant.getHomeAddressesList());
                continue;
            }
            var revocation = revocations.get(grant.getTaskId());
            if (revocation == null || revocation.fence() != grant.getFence()) {
                revocation = new Revocation(grant.getFence(), nowNanos);
            }
            next.put(grant.getTaskId(), revocation);
            if (nowNanos - revocation.sinceNanos() >= WAIT) {
                revoked.put(grant.getTaskId(), grant.getFence());
            }
        }
        revocations = next;
        return revoked;
    }

    void daemonDied() {
        revocations = Map.of();
    }

    void powerOff() {
        addresses.clear();
    }
}

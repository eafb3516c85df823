package dev.muster.worker.lease;

import dev.muster.api.AssignmentsMessage;
import dev.muster.api.Generation;
import dev.muster.api.LeaseGrant;
import dev.muster.api.TaskLease;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.LeaseTables;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node's part in leases, by task id.
 *
 * @param grants of the tasks whose witness it is
 * @param guarded of its own tasks that have a guard; without lists until the managers have made one
 */
public record AssignedLeases(Map<String, LeaseGrant> grants, Map<String, TaskLease> guarded) {
    static final AssignedLeases NONE = new AssignedLeases(Map.of(), Map.of());

    /** The fences of the revoked leases. */
    Map<String, Long> fences() {
        return grants.values().stream()
                .filter(grant -> grant.getFence() != 0)
                .collect(Collectors.toMap(LeaseGrant::getTaskId, LeaseGrant::getFence));
    }

    /** The witnesses of earlier lists stay reachable, because a guard may still follow one of those. */
    LeaseTables tables() {
        var granted = new HashSet<Ipv4>();
        var homes = new HashSet<Ipv4>();
        for (var grant : grants.values()) {
            if (grant.getFence() == 0) {
                granted.add(Ipv4.parse(grant.getAddress()));
                grant.getHomeAddressesList().forEach(home -> ipv4(home).ifPresent(homes::add));
            }
        }
        var witnesses = new HashMap<Ipv4, Ipv4>();
        guarded.values().stream()
                .flatMap(lease -> lease.getListsList().stream())
                .flatMap(list -> Stream.concat(Stream.of(list.getStandby()), list.getManagersList().stream()))
                .forEach(witness -> ipv4(witness.getHostAddress())
                        .ifPresent(host -> witnesses.put(Ipv4.parse(witness.getAddress()), host)));
        return new LeaseTables(!equals(NONE), granted, homes, witnesses);
    }

    /** A host without a data path address cannot be reached, which must not affect the others. */
    private static Optional<Ipv4> ipv4(String host) {
        try {
            return Optional.of(Ipv4.parse(host));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    AssignmentsMessage grantsMessage(Generation generation) {
        var message = AssignmentsMessage.newBuilder().setGeneration(generation);
        grants.values()
                .forEach(grant -> message.addChangesBuilder().getSetBuilder().setLease(grant));
        return message.build();
    }
}

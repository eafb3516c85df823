package dev.muster.manager.consensus.membership;

import dev.muster.api.Cluster;
import dev.muster.manager.state.ClusterState;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides whether a new data key is due, and what the cluster object records about it. A key is due when a user asked
 * for it (the unlock key was rotated), or when a node that knows the current key is no longer a manager: it was removed
 * or demoted, or lost its disk. Pure.
 */
final class DataKeyPlan {
    private DataKeyPlan() {}

    static boolean due(ClusterState state, List<RaftGroup.Member> members) {
        return state.cluster()
                .map(Cluster::getDataKeyRotation)
                .filter(rotation -> rotation.getWanted() > rotation.getMade()
                        || rotation.getHoldersList().stream().anyMatch(holder -> gone(state, members, holder)))
                .isPresent();
    }

    /** Whether every member of the group is one that a node names: otherwise a member is about to be removed. */
    static boolean settled(ClusterState state, List<RaftGroup.Member> members) {
        return members.stream().allMatch(member -> named(state, member.id()));
    }

    private static boolean gone(ClusterState state, List<RaftGroup.Member> members, String holder) {
        return !named(state, holder)
                && members.stream().noneMatch(member -> member.id().equals(holder));
    }

    private static boolean named(ClusterState state, String member) {
        return state.managers().values().stream()
                .anyMatch(node -> node.getManagerStatus().getRaftMemberId().equals(member));
    }

    /** The cluster object with this member recorded as a holder of the current key; empty if it is already recorded. */
    static Optional<Cluster> withHolder(ClusterState state, String member) {
        return state.cluster()
                .filter(cluster ->
                        !cluster.getDataKeyRotation().getHoldersList().contains(member))
                .map(cluster -> {
                    var updated = cluster.toBuilder();
                    updated.getDataKeyRotationBuilder().addHolders(member);
                    return updated.build();
                });
    }

    /**
     * The cluster's object when all members have the key. A manager that holds keys and waits to join the group may
     * know it too.
     *
     * @param requested the rotation request that the key fulfils
     */
    static Cluster activated(ClusterState state, Cluster cluster, String key, long requested, Set<String> members) {
        var holders = new TreeSet<>(members);
        cluster.getDataKeyRotation().getHoldersList().stream()
                .filter(holder -> named(state, holder))
                .forEach(holders::add);
        var updated = cluster.toBuilder().setActiveDataKey(key);
        updated.getDataKeyRotationBuilder().setMade(requested).clearHolders().addAllHolders(holders);
        return updated.build();
    }

    static Set<String> ids(Collection<RaftGroup.Member> members) {
        return members.stream().map(RaftGroup.Member::id).collect(Collectors.toCollection(TreeSet::new));
    }
}

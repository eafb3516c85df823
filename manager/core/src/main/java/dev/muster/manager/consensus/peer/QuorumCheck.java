package dev.muster.manager.consensus.peer;

import dev.muster.api.Node;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Checks whether enough managers answer to elect a leader. A caller that waits for a leader asks here: an election is
 * worth waiting for, but hosts that are gone are not. Any thread; blocks for up to one request timeout.
 */
record QuorumCheck(ReadLog log, ClusterStates states) {
    /** Longer than a busy machine takes to answer, shorter than users' patience. */
    private static final Duration BOUND = Duration.ofSeconds(2);

    /** Why no manager can lead, and what to do; empty if a majority answers. */
    Optional<String> problem() {
        return missing().map(MissingQuorum::text);
    }

    /** The same problem, with the counts. */
    Optional<MissingQuorum> missing() {
        var voters = log.voters();
        if (voters.stream().noneMatch(set -> set.contains(log.member()))) {
            return Optional.of(new MissingQuorum(
                    0,
                    voters.stream().mapToInt(Set::size).max().orElse(0),
                    Set.of(),
                    "the other managers have not added this one yet",
                    "First they must be able to reach it at its"
                            + " address, on both ports (2377/tcp and 2378/tcp by default)"));
        }
        var silent = new HashSet<String>();
        voters.forEach(silent::addAll);
        int all = silent.size();
        silent.removeAll(answering(silent));
        boolean majority = voters.stream()
                .allMatch(set -> 2 * set.stream().filter(silent::contains).count() < set.size());
        return majority ? Optional.empty() : Optional.of(without(silent, all));
    }

    private Set<String> answering(Set<String> members) {
        Set<String> answering = ConcurrentHashMap.newKeySet();
        answering.add(log.member());
        var others =
                members.stream().filter(member -> !member.equals(log.member())).toList();
        var heard = new CountDownLatch(others.size());
        others.forEach(member -> log.ask(member, there -> {
            if (there) {
                answering.add(member);
            }
            heard.countDown();
        }));
        try {
            var _ = heard.await(BOUND.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return answering;
    }

    private MissingQuorum without(Set<String> silent, int all) {
        var state = states.current();
        var names = new TreeSet<String>();
        silent.forEach(member -> names.add(name(state, member)));
        boolean locked = state.cluster()
                .filter(cluster -> !cluster.getUnlockKey().isEmpty())
                .isPresent();
        int needed = Math.max(1, silent.size() - (all - 1) / 2);
        var cause = silent.size() + " of " + all + " managers do not respond: " + String.join(", ", names);
        var advice = "Without more than half of them nothing can be read or changed. Tasks that run keep running, but"
                + " none is started, not even after a reboot. Try again first: a changed address or an overload can"
                + " cause this for some seconds. Bring "
                + needed + " of them back" + (locked ? ", and unlock what was restarted (muster swarm unlock)" : "")
                + ". They may be working without this one, with a newer state: check their hosts. Only if they are lost"
                + " permanently, continue with this manager alone: muster swarm init --force-new-cluster";
        return new MissingQuorum(all - silent.size(), all, Set.copyOf(silent), cause, advice);
    }

    private String name(ClusterState state, String member) {
        return state.managers().values().stream()
                .filter(node -> node.getManagerStatus().getRaftMemberId().equals(member))
                .findFirst()
                .map(QuorumCheck::name)
                // Until somebody leads, a manager that was restarted may not know more.
                .orElseGet(() -> log.address(member));
    }

    private static String name(Node node) {
        var address = node.getManagerStatus().getAddress();
        var hostname = node.getDescription().getHostname();
        return hostname.isEmpty() ? address : hostname + " (" + address + ")";
    }
}

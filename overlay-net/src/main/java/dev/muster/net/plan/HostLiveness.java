package dev.muster.net.plan;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Decides from rounds of probes which hosts are silent. It counts rounds, not time, so a pause of this process does not
 * make other hosts look silent. A host that has never answered is judged too: it may have died before this process began.
 * Not thread-safe.
 */
public final class HostLiveness {
    private static final int MISSES = 3;

    /** Answers in a row after which a silent host is back. The number doubles each time that the host falls silent again. */
    private static final int FIRST_REQUIRED_ANSWERS = 5;

    private static final int MAX_REQUIRED_ANSWERS = 300;

    /** With fewer silent hosts than this, their share of all hosts is not meaningful. */
    private static final int MANY = 3;

    private final Map<Ipv4, Host> hosts = new HashMap<>();
    private Set<Ipv4> silent = Set.of();

    private static final class Host {
        private int misses;
        private int answers;
        private int requiredAnswers;
        private boolean silent;

        private void replied() {
            misses = 0;
            answers = Math.min(answers + 1, MAX_REQUIRED_ANSWERS * 2);
            silent &= answers < requiredAnswers;
            if (answers == MAX_REQUIRED_ANSWERS * 2) {
                requiredAnswers = 0;
            }
        }

        private void missed() {
            answers = 0;
            if (!silent && ++misses >= MISSES) {
                silent = true;
                requiredAnswers = Math.clamp(requiredAnswers * 2L, FIRST_REQUIRED_ANSWERS, MAX_REQUIRED_ANSWERS);
            }
        }
    }

    /** Notes a round and returns the silent hosts. If most hosts are silent, the fault is probably here, and none is added. */
    public Set<Ipv4> round(Set<Ipv4> asked, Set<Ipv4> answered) {
        hosts.keySet().retainAll(asked);
        var now = new HashSet<Ipv4>();
        for (var address : asked) {
            var host = hosts.computeIfAbsent(address, _ -> new Host());
            if (answered.contains(address)) {
                host.replied();
            } else {
                host.missed();
            }
        }
        hosts.forEach((address, host) -> {
            if (host.silent) {
                now.add(address);
            }
        });
        if (now.size() >= MANY && now.size() * 2 > hosts.size()) {
            now.retainAll(silent);
        }
        silent = Set.copyOf(now);
        return silent;
    }
}

package dev.muster.net.plan;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The tasks that one address or port stands for, numbered from 0: connection n goes to slot n modulo their number.
 *
 * @param targetPort the tasks' port; 0: the one that the client asked for
 * @param canaries they have the last slots, and take turns among themselves
 */
public record Slots(List<Ipv4> backends, int targetPort, CanaryShare canaries) {
    public Slots {
        backends = List.copyOf(backends);
    }

    public Slots(List<Ipv4> backends, int targetPort) {
        this(backends, targetPort, CanaryShare.NONE);
    }

    /** These slots with a share for some of their backends. */
    Slots with(CanaryShare share) {
        if (share.equals(canaries) && share.tasks().isEmpty()) {
            return this;
        }
        return new Slots(
                backends.stream()
                        .sorted(Comparator.comparing(share.tasks()::contains))
                        .toList(),
                targetPort,
                share);
    }

    /**
     * These slots with other backends. Remaining backends keep their slot, new ones fill the gaps, and the last ones
     * move into any gaps that are left. So the kernel's map changes by only as many elements as backends were added and
     * removed.
     */
    public Slots follow(Set<Ipv4> desired, int targetPort) {
        var next = new ArrayList<Ipv4>(desired.size());
        var fresh = new TreeSet<>(desired);
        backends.forEach(fresh::remove);
        var added = new ArrayDeque<>(fresh);
        var kept = new ArrayList<>(backends);
        for (int slot = 0; slot < kept.size(); slot++) {
            if (desired.contains(kept.get(slot))) {
                next.add(kept.get(slot));
                continue;
            }
            if (!added.isEmpty()) {
                next.add(added.removeFirst());
                continue;
            }
            int last = kept.size() - 1;
            while (last > slot && !desired.contains(kept.get(last))) {
                kept.remove(last--);
            }
            Ipv4 relocated = kept.remove(last);
            if (last > slot) {
                next.add(relocated);
            }
        }
        next.addAll(added);
        return new Slots(next, targetPort);
    }
}

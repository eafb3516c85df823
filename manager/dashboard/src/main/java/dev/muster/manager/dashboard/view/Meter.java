package dev.muster.manager.dashboard.view;

import dev.muster.api.Node;
import dev.muster.api.NodeUsage;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.state.ClusterState;
import java.util.List;

/**
 * How much of a resource is used, and how much is reserved for tasks, in percent. Both are shown because they are
 * easily confused.
 *
 * @param known whether the node has reported its usage
 */
public record Meter(boolean known, int used, int reserved) {
    private static final long NANOS = 1_000_000_000;

    /** CPU, memory and disk of a node. */
    public record Host(Meter cpu, Meter memory, Meter disk) {}

    public static Host of(ClusterState state, UsageView usage, Node node) {
        var load = state.load(node.getId());
        var has = node.getDescription().getResources();
        boolean known = usage.node(node.getId()).isPresent();
        NodeUsage uses = usage.node(node.getId()).orElse(NodeUsage.getDefaultInstance());
        return new Host(
                new Meter(
                        known,
                        percent(uses.getCpuPercent() * NANOS / 100, has.getNanoCpus()),
                        percent(load.nanoCpus(), has.getNanoCpus())),
                new Meter(
                        known,
                        percent(uses.getMemoryKib() * 1024, has.getMemoryBytes()),
                        percent(load.memoryBytes(), has.getMemoryBytes())),
                new Meter(known, percent(uses.getDiskMib(), uses.getDiskSizeMib()), 0));
    }

    /** The usage of those nodes that have reported theirs. Reservations are left out. */
    public static Host total(UsageView usage, List<Node> nodes) {
        long cpu = 0;
        long cpus = 0;
        long memory = 0;
        long memories = 0;
        long disk = 0;
        long disks = 0;
        for (Node node : nodes) {
            NodeUsage uses = usage.node(node.getId()).orElse(NodeUsage.getDefaultInstance());
            if (uses.getMemoryKib() > 0) {
                cpu += uses.getCpuPercent() * NANOS / 100;
                cpus += node.getDescription().getResources().getNanoCpus();
                memory += uses.getMemoryKib() * 1024;
                memories += node.getDescription().getResources().getMemoryBytes();
                disk += uses.getDiskMib();
                disks += uses.getDiskSizeMib();
            }
        }
        return new Host(share(cpu, cpus), share(memory, memories), share(disk, disks));
    }

    private static Meter share(long used, long all) {
        return new Meter(all != 0, percent(used, all), 0);
    }

    public static int percent(long part, long whole) {
        return whole <= 0 ? 0 : (int) Math.min(100, Math.round(100.0 * part / whole));
    }
}

package dev.muster.manager.simulation.scale;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.muster.api.HeartbeatRequest;
import dev.muster.api.NodeUsage;
import dev.muster.manager.node.usage.ClusterUsage;
import dev.muster.manager.node.usage.NoLeader;
import dev.muster.manager.node.usage.UsageStore;
import dev.muster.manager.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Measures a leader's cost of receiving the resource usage of nodes and tasks in heartbeats, and of answering queries
 * for it. Not thread-safe.
 */
final class UsageCost {
    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final int ROUNDS = 20;

    /** Of a node's tasks, those whose numbers change between two heartbeats. */
    private static final int BUSY = 4;

    private final SplittableRandom random = new SplittableRandom(3);
    private final int nodes;
    private final int tasksOfEach;
    private long now;

    private UsageCost(int nodes, int tasksOfEach) {
        this.nodes = nodes;
        this.tasksOfEach = tasksOfEach;
    }

    static void measure(int nodes, int tasks, LongSupplier cpuTime, Consumer<Figure> figures) {
        new UsageCost(nodes, tasks / nodes).measure(cpuTime, figures);
    }

    private void measure(LongSupplier cpuTime, Consumer<Figure> figures) {
        var book = new UsageStore(() -> now);
        var usage = new ClusterUsage(book, new NoLeader(), () -> Simulation.START, () -> now);
        hear(book, heartbeats(tasksOfEach, true));
        long heard = 0;
        long looked = 0;
        for (int round = 0; round < ROUNDS; round++) {
            now += PERIOD.toNanos();
            var sent = heartbeats(tasksOfEach / BUSY, false);
            long begin = cpuTime.getAsLong();
            hear(book, sent);
            long between = cpuTime.getAsLong();
            if (usage.latest().nodes().size() != nodes) {
                throw new IllegalStateException("not all nodes are told of");
            }
            heard += between - begin;
            looked += cpuTime.getAsLong() - between;
        }
        figures.accept(Figure.cost(
                "scale.usage.heard",
                heard / 1e3 / ROUNDS / nodes,
                "us",
                "a heartbeat that tells what a node and " + tasksOfEach / BUSY + " tasks use, in "
                        + heartbeats(tasksOfEach / BUSY, false).getFirst().length + " bytes"));
        figures.accept(Figure.cost(
                "scale.usage.latest",
                looked / 1e6 / ROUNDS,
                "ms",
                "what all nodes use, put together for who looks at it: every two seconds at most"));
    }

    private List<byte[]> heartbeats(int tasks, boolean whole) {
        var sent = new ArrayList<byte[]>();
        for (int node = 0; node < nodes; node++) {
            var usage = NodeUsage.newBuilder().setCpuPercent(random.nextInt(1, 800));
            usage.setMemoryKib(random.nextInt(1 << 20, 1 << 25))
                    .setDiskMib(100_000)
                    .setDiskSizeMib(200_000);
            for (int task = 0; task < tasks; task++) {
                usage.addTasks((long) node << Integer.SIZE | task)
                        .addTaskCpuPercent(random.nextInt(100))
                        .addTaskMemoryKib(random.nextInt(1, 1 << 20));
            }
            sent.add(HeartbeatRequest.newBuilder()
                    .setSessionId("0".repeat(25))
                    .setUsage(usage)
                    .setWholeUsage(whole)
                    .build()
                    .toByteArray());
        }
        return sent;
    }

    private static void hear(UsageStore book, List<byte[]> heartbeats) {
        try {
            for (int node = 0; node < heartbeats.size(); node++) {
                book.report("node" + node, HeartbeatRequest.parseFrom(heartbeats.get(node)), PERIOD);
            }
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }
}

package dev.muster.manager.simulation.scale;

import dev.muster.manager.simulation.faults.Quiet;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * {@code ScaleMain NODES TASKS}, for {@code deploy/bench.sh}: what a leader's work costs in a cluster of this size, and
 * how much more that is than in a cluster of a tenth of the size.
 */
public final class ScaleMain {
    private static final int PART = 10;

    private static final int WARM_UPS = 2;

    /** A tenth of this still has enough services to change each once. */
    private static final int MIN_TASKS = 20_000;

    private static final int MIN_NODES = 100;

    private static final int MAX_NODES = 100_000;

    /** Services publish ports of their own, from 8000 on. */
    private static final int MAX_TASKS = 2_000_000;

    private ScaleMain() {}

    public static void main(String[] arguments) {
        int nodes = Integer.parseInt(arguments[0]);
        int tasks = Integer.parseInt(arguments[1]);
        if (nodes < MIN_NODES || nodes > MAX_NODES || tasks < MIN_TASKS || tasks > MAX_TASKS) {
            System.err.printf(
                    "%d nodes and %d tasks cannot be measured: take %d to %d nodes and %d to %d tasks%n",
                    nodes, tasks, MIN_NODES, MAX_NODES, MIN_TASKS, MAX_TASKS);
            System.exit(2);
        }
        try (var _ = Quiet.begin()) {
            // The first runs warm up the JVM's compiler.
            for (int i = 0; i < WARM_UPS; i++) {
                measure(nodes / PART, tasks / PART, _ -> {});
            }
            var small = new ArrayDeque<Figure>();
            measure(nodes / PART, tasks / PART, small::add);
            var size = " at " + nodes / PART + " nodes and " + tasks / PART + " tasks";
            measure(nodes, tasks, figure -> print(figure, small.remove(), size));
            ScheduleCost.measure(
                    ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime,
                    figure -> System.out.println(figure.line()));
        }
    }

    private static void print(Figure figure, Figure smaller, String size) {
        System.out.println(figure.line());
        System.out.println(Figure.cost(
                        "ratio." + figure.name(),
                        figure.growthFrom(smaller),
                        "x",
                        "cost against " + smaller.text() + size)
                .line());
    }

    private static void measure(int nodes, int tasks, Consumer<Figure> figures) {
        System.err.println("    " + nodes + " nodes, " + tasks + " tasks");
        var threads = ManagementFactory.getThreadMXBean();
        new ScaleBench(nodes, tasks, threads::getCurrentThreadCpuTime, figures).run();
    }
}

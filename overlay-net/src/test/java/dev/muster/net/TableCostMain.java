package dev.muster.net;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Measures what it costs a node to connect a container and to change one task among thousands, on the real kernel. Needs root. */
public final class TableCostMain {
    private static final int CONTAINERS = 40;

    private TableCostMain() {}

    public static void main(String[] args) {
        containers();
        changes(500);
        changes(5000);
    }

    private static void containers() {
        try (var cluster = new ThreeHosts()) {
            var specs = ManyTasks.local(cluster, CONTAINERS);
            var overlay = cluster.overlays.get("a");
            print(
                    "attach",
                    "a container in two networks",
                    specs.stream()
                            .map(spec -> millis(() -> overlay.attach(spec)))
                            .toList());
            print(
                    "detach",
                    "the same",
                    IntStream.range(0, CONTAINERS)
                            .mapToObj(i -> millis(() -> overlay.detach("t" + i)))
                            .toList());
        }
    }

    private static void changes(int services) {
        try (var cluster = new ThreeHosts()) {
            ManyTasks.remote(cluster, services);
            var overlay = cluster.overlays.get("a");
            var all = cluster.tables.of("a");
            print(
                    "table.whole." + services,
                    "5,000 tasks of " + services + " services",
                    List.of(millis(() -> overlay.program(all))));
            var changes = new ArrayList<Double>();
            for (int i = 0; i < 11; i++) {
                cluster.tables.task(
                        "big", "t77", "s" + 77 * services / ManyTasks.REMOTE, "b", "10.64.1.77/16", i % 2 == 1);
                var tables = cluster.tables.of("a");
                changes.add(millis(() -> overlay.program(tables)));
            }
            print("table.change." + services, "one of these tasks", changes);
            print("table.check." + services, "the first check after a change", List.of(millis(overlay::check)));
        }
    }

    private static double millis(Runnable action) {
        long start = System.nanoTime();
        action.run();
        return (System.nanoTime() - start) / 1e6;
    }

    private static void print(String name, String context, List<Double> millis) {
        double median = millis.stream().sorted().toList().get(millis.size() / 2);
        System.out.printf(Locale.ROOT, "net.%s\t%.1f\tms\t%s, median of %d%n", name, median, context, millis.size());
    }
}

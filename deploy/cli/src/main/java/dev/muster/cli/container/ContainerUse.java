package dev.muster.cli.container;

import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Bytes;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.Row;
import dev.muster.cli.output.Words;
import dev.muster.cli.settings.ClientSettings;
import dev.muster.cli.transport.DaemonFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** {@code stats}: the resource usage of containers, shown once or refreshed every second. */
final class ContainerUse {
    private static final Listing LISTING = Listing.columns(
            "ID",
            "CONTAINER ID",
            "Name",
            "NAME",
            "CPUPerc",
            "CPU %",
            "MemUsage",
            "MEM USAGE / LIMIT",
            "MemPerc",
            "MEM %",
            "NetIO",
            "NET I/O",
            "BlockIO",
            "BLOCK I/O",
            "PIDs",
            "PIDS");

    /** Moves the cursor to the upper left corner and clears the screen. */
    private static final String CLEAR = "\u001b[H\u001b[J";

    private ContainerUse() {}

    static Flags flags() {
        return new Flags()
                .bool("all", 'a', "Also show containers that do not run")
                .format()
                .bool("no-stream", "Show the usage once and exit")
                .bool("no-trunc", "Do not truncate the output");
    }

    static int run(Invocation invocation) {
        var format = ClientSettings.format(invocation, "statsFormat");
        var before = sample(invocation);
        while (pause()) {
            var now = sample(invocation);
            var last = before;
            var rows = now.entrySet().stream()
                    .map(one -> row(one.getValue(), last.get(one.getKey()), invocation.is("no-trunc")))
                    .toList();
            if (!invocation.is("no-stream") && invocation.console().terminal().out()) {
                invocation.console().draw(CLEAR);
            }
            LISTING.print(invocation.console(), format, rows);
            invocation.console().out().flush();
            if (invocation.is("no-stream")) {
                break;
            }
            before = now;
        }
        return 0;
    }

    private static boolean pause() {
        try {
            return !new CountDownLatch(1).await(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * The statistics of the named containers, or of all. A container that disappears meanwhile is left out, unless the
     * user named it.
     */
    private static Map<String, JsonFields> sample(Invocation invocation) {
        List<String> named = invocation.arguments().rest();
        var wanted = named;
        if (named.isEmpty()) {
            var path = ContainerRoutes.LIST.with("all", invocation.is("all"));
            wanted = JsonFields.parse(invocation.daemon().json(path.toString())).items().stream()
                    .map(container -> container.at("Id").text())
                    .toList();
        }
        Map<String, JsonFields> found = new java.util.LinkedHashMap<>();
        for (var container : wanted) {
            var path =
                    ContainerRoutes.of(container, "stats").with("stream", "0").with("one-shot", true);
            try {
                found.put(container, JsonFields.parse(invocation.daemon().json(path.toString())));
            } catch (DaemonFailure failure) {
                if (!named.isEmpty() || !failure.isNotFound()) {
                    throw failure;
                }
            }
        }
        return found;
    }

    private static Row row(JsonFields now, @org.jspecify.annotations.Nullable JsonFields before, boolean whole) {
        long used = now.at("memory_stats", "usage").number();
        long limit = now.at("memory_stats", "limit").number();
        Map<String, Long> disk = new HashMap<>();
        now.at("blkio_stats", "io_service_bytes_recursive")
                .items()
                .forEach(entry ->
                        disk.merge(entry.at("op").text(), entry.at("value").number(), Long::sum));
        long received = 0;
        long sent = 0;
        for (Object network : now.at("networks").map().values()) {
            received += new JsonFields(network).at("rx_bytes").number();
            sent += new JsonFields(network).at("tx_bytes").number();
        }
        var id = now.at("id").text();
        return Row.of(
                "ID",
                whole ? id : Words.shortId(id),
                "Name",
                now.at("name").text().replaceFirst("^/", ""),
                "CPUPerc",
                percent(processors(now, before)),
                "MemUsage",
                Bytes.format(used) + " / " + Bytes.format(limit),
                "MemPerc",
                percent(limit == 0 ? 0 : 100.0 * used / limit),
                "NetIO",
                Bytes.onDisk(received) + " / " + Bytes.onDisk(sent),
                "BlockIO",
                Bytes.onDisk(disk.getOrDefault("read", 0L)) + " / " + Bytes.onDisk(disk.getOrDefault("write", 0L)),
                "PIDs",
                now.at("pids_stats", "current").number());
    }

    /** The CPU usage as Docker counts it: 100 % is one processor. */
    private static double processors(JsonFields now, @org.jspecify.annotations.Nullable JsonFields before) {
        if (before == null) {
            return 0;
        }
        double own = now.at("cpu_stats", "cpu_usage", "total_usage").number()
                - before.at("cpu_stats", "cpu_usage", "total_usage").number();
        double all = now.at("cpu_stats", "system_cpu_usage").number()
                - before.at("cpu_stats", "system_cpu_usage").number();
        return own <= 0 || all <= 0
                ? 0
                : own / all * now.at("cpu_stats", "online_cpus").number() * 100;
    }

    private static String percent(double value) {
        return String.format("%.2f%%", value);
    }
}

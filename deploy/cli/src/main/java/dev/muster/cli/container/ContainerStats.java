package dev.muster.cli.container;

import dev.muster.api.text.JsonValue;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.Row;
import dev.muster.cli.output.Words;
import dev.muster.cli.settings.ClientSettings;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.host.SizeText;
import dev.muster.host.Sleep;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code stats}: the resource usage of containers, shown once or refreshed every second. */
final class ContainerStats {
    private static final Listing LISTING = Listing.columns(
            "ID=CONTAINER ID",
            "Name",
            "CPUPerc=CPU %",
            "MemUsage=MEM USAGE / LIMIT",
            "MemPerc=MEM %",
            "NetIO=NET I/O",
            "BlockIO=BLOCK I/O",
            "PIDs");

    /** Moves the cursor to the upper left corner and clears the screen. */
    private static final String CLEAR = "\u001b[H\u001b[J";

    private ContainerStats() {}

    static Flags flags() {
        return new Flags()
                .bool("all", 'a', "Also show stopped containers")
                .format()
                .bool("no-stream", "Show the usage once and exit")
                .bool("no-trunc", "Do not truncate the output");
    }

    static void run(Invocation invocation) {
        var format = ClientSettings.format(invocation, "statsFormat");
        var before = sample(invocation);
        while (Sleep.trySleep(Duration.ofSeconds(1))) {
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
    }

    /**
     * The statistics of the named containers, or of all. A container that disappears meanwhile is left out, unless the
     * user named it.
     */
    private static Map<String, JsonValue> sample(Invocation invocation) {
        List<String> named = invocation.operands();
        var wanted = named;
        if (named.isEmpty()) {
            var path = ContainerRoutes.LIST.with("all", invocation.is("all"));
            wanted = invocation.get(path).items().stream()
                    .map(container -> container.text("Id"))
                    .toList();
        }
        Map<String, JsonValue> found = new LinkedHashMap<>();
        for (var container : wanted) {
            var path =
                    ContainerRoutes.of(container, "stats").with("stream", "0").with("one-shot", true);
            try {
                found.put(container, invocation.get(path));
            } catch (DaemonFailure failure) {
                if (!named.isEmpty() || !failure.isNotFound()) {
                    throw failure;
                }
            }
        }
        return found;
    }

    private static Row row(JsonValue now, @Nullable JsonValue before, boolean whole) {
        long used = now.number("memory_stats", "usage");
        long limit = now.number("memory_stats", "limit");
        Map<String, Long> disk = new HashMap<>();
        now.items("blkio_stats", "io_service_bytes_recursive")
                .forEach(entry -> disk.merge(entry.text("op"), entry.number("value"), Long::sum));
        long received = 0;
        long sent = 0;
        for (Object network : now.map("networks").values()) {
            received += new JsonValue(network).number("rx_bytes");
            sent += new JsonValue(network).number("tx_bytes");
        }
        var id = now.text("id");
        return Row.of(
                "ID",
                whole ? id : Words.shortId(id),
                "Name",
                now.text("name").replaceFirst("^/", ""),
                "CPUPerc",
                percent(processors(now, before)),
                "MemUsage",
                SizeText.memory(used) + " / " + SizeText.memory(limit),
                "MemPerc",
                percent(limit == 0 ? 0 : 100.0 * used / limit),
                "NetIO",
                SizeText.onDisk(received) + " / " + SizeText.onDisk(sent),
                "BlockIO",
                SizeText.onDisk(disk.getOrDefault("read", 0L)) + " / "
                        + SizeText.onDisk(disk.getOrDefault("write", 0L)),
                "PIDs",
                now.number("pids_stats", "current"));
    }

    /** The CPU usage as Docker counts it: 100 % is one processor. */
    private static double processors(JsonValue now, @Nullable JsonValue before) {
        if (before == null) {
            return 0;
        }
        double own = now.number("cpu_stats", "cpu_usage", "total_usage")
                - before.number("cpu_stats", "cpu_usage", "total_usage");
        double all = now.number("cpu_stats", "system_cpu_usage") - before.number("cpu_stats", "system_cpu_usage");
        return own <= 0 || all <= 0 ? 0 : own / all * now.number("cpu_stats", "online_cpus") * 100;
    }

    private static String percent(double value) {
        return String.format("%.2f%%", value);
    }
}

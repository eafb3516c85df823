package dev.muster.cli.flag;

import dev.muster.api.text.Spelling;
import java.util.Map;

/** Suggestions for flags that a command does not have. */
final class FlagHints {

    /** Flags of {@code docker run}, and the flags with the same effect for a service. */
    private static final Map<String, String> FOR_SERVICES = Map.ofEntries(
            Map.entry("add-host", "host"),
            Map.entry("cpus", "limit-cpu"),
            Map.entry("file", "compose-file"),
            Map.entry("ip", "network"),
            Map.entry("memory", "limit-memory"),
            Map.entry("memory-reservation", "reserve-memory"),
            Map.entry("net", "network"),
            Map.entry("network-alias", "network"),
            Map.entry("pids-limit", "limit-pids"),
            Map.entry("ports", "publish"),
            Map.entry("restart", "restart-condition"),
            Map.entry("scale", "replicas"),
            Map.entry("stop-timeout", "stop-grace-period"),
            Map.entry("tmpfs", "mount"),
            Map.entry("volume", "mount"));

    private static final Map<Character, String> LETTERS =
            Map.of('f', "file", 'm', "memory", 'v', "volume", 'c', "cpus");

    private FlagHints() {}

    /** A hint such as {@code : use --limit-memory}; empty if there is none. */
    static String forName(String name, Flags flags) {
        String add = name + "-add";
        if (flags.named(add).isPresent()) {
            return ": use --" + add;
        }
        String same = FOR_SERVICES.getOrDefault(name, "");
        if (flags.named(same).isPresent()) {
            return ": use --" + same;
        }
        String near = Spelling.near(name, flags.all().stream().map(Flag::name).toList());
        return near.isEmpty() ? "" : ": " + near.replace("\"", "").replace("mean ", "mean --");
    }

    static String forLetter(char letter, Flags flags) {
        String name = LETTERS.getOrDefault(letter, "");
        String same = FOR_SERVICES.getOrDefault(name, "");
        return flags.named(same).isPresent() ? ": use --" + same : "";
    }
}

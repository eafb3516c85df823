package dev.muster.worker.container;

import dev.muster.worker.container.ContainerFailure.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The processes of a container as the host's {@code ps} shows them.
 *
 * @param titles the column titles
 * @param processes one row per process, with one text per column
 */
public record ProcessTable(List<String> titles, List<List<String>> processes) {
    /** In the format of timeout(1). */
    private static final String LIMIT = "10s";

    private static final int MAX_BYTES = 16 << 20;
    private static final String NUMBER = "PID";

    /**
     * Runs {@code ps}.
     *
     * @param arguments the arguments of ps, separated by spaces; the columns must include the process id
     * @param pids the ids of the container's processes
     */
    public static ProcessTable of(String arguments, List<Integer> pids) {
        var command = new ArrayList<>(List.of("timeout", LIMIT, "ps"));
        Arrays.stream(arguments.strip().split("\\s+", -1))
                .filter(word -> !word.isEmpty())
                .forEach(command::add);
        return parse(run(command), new HashSet<>(pids));
    }

    private static String run(List<String> command) {
        try {
            var process = new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getOutputStream().close();
            String text;
            try (InputStream output = process.getInputStream()) {
                text = new String(output.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
            }
            if (process.waitFor() != 0) {
                throw new ContainerFailure(
                        Kind.INVALID, "ps: " + text.lines().findFirst().orElse("it does not answer"));
            }
            return text;
        } catch (IOException e) {
            throw new ContainerFailure(Kind.UNSUPPORTED, "this host has no ps: install procps");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ContainerFailure(Kind.CONFLICT, "interrupted");
        }
    }

    /** Keeps the lines of these processes. The last column may contain spaces. */
    static ProcessTable parse(String text, Set<Integer> pids) {
        var lines = text.lines().filter(line -> !line.isBlank()).toList();
        var titles = lines.isEmpty() ? List.<String>of() : words(lines.getFirst(), Integer.MAX_VALUE);
        int number = titles.indexOf(NUMBER);
        if (number < 0) {
            throw new ContainerFailure(Kind.INVALID, "Couldn't find PID field in ps output");
        }
        return new ProcessTable(
                titles,
                lines.stream()
                        .skip(1)
                        .map(line -> words(line, titles.size()))
                        .filter(words -> words.size() > number && isOneOf(words.get(number), pids))
                        .toList());
    }

    private static boolean isOneOf(String pid, Set<Integer> pids) {
        return pid.matches("[0-9]{1,9}") && pids.contains(Integer.parseInt(pid));
    }

    private static List<String> words(String line, int most) {
        return Arrays.stream(line.strip().split("\\s+", most == Integer.MAX_VALUE ? 0 : most))
                .collect(Collectors.toList());
    }
}

package dev.muster.worker.container;

import dev.muster.host.Program;
import dev.muster.host.ProgramFailure;
import dev.muster.worker.container.ContainerFailure.Kind;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The processes of a container as the host's {@code ps} shows them.
 *
 * @param titles the column titles
 * @param processes one row per process, with one text per column
 */
public record ProcessTable(List<String> titles, List<List<String>> processes) {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_BYTES = 16 << 20;
    private static final String NUMBER = "PID";

    /**
     * Runs {@code ps}.
     *
     * @param arguments the arguments of ps, separated by spaces; the columns must include the process id
     * @param pids the ids of the container's processes
     */
    public static ProcessTable of(String arguments, List<Integer> pids) {
        var words = Arrays.stream(arguments.strip().split("\\s+", -1)).filter(word -> !word.isEmpty());
        return parse(run(words.toList()), new HashSet<>(pids));
    }

    private static String run(List<String> arguments) {
        var output = new ByteArrayOutputStream();
        try {
            int code = new Program("ps", arguments)
                    .timeout(TIMEOUT)
                    .mergeErrors()
                    .capture(output, MAX_BYTES)
                    .code();
            String text = output.toString(StandardCharsets.UTF_8);
            if (code != 0) {
                throw ContainerFailure.invalid("ps: " + text.lines().findFirst().orElse("it does not respond"));
            }
            return text;
        } catch (ProgramFailure e) {
            throw e.kind() == ProgramFailure.Kind.UNAVAILABLE
                    ? new ContainerFailure(Kind.UNSUPPORTED, "this host has no ps: install procps")
                    : ContainerFailure.invalid(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ContainerFailure(Kind.CONFLICT, "interrupted");
        }
    }

    /** Keeps the lines of these processes. The last column may contain spaces. */
    static ProcessTable parse(String text, Set<Integer> pids) {
        var lines = text.lines().filter(line -> !line.isBlank()).toList();
        var titles = lines.isEmpty()
                ? List.<String>of()
                : List.of(lines.getFirst().strip().split("\\s+"));
        int number = titles.indexOf(NUMBER);
        if (number < 0) {
            throw ContainerFailure.invalid("Couldn't find PID field in ps output");
        }
        return new ProcessTable(
                titles,
                lines.stream()
                        .skip(1)
                        .map(line -> List.of(line.strip().split("\\s+", titles.size())))
                        .filter(words -> words.size() > number && isOneOf(words.get(number), pids))
                        .toList());
    }

    private static boolean isOneOf(String pid, Set<Integer> pids) {
        return pid.matches("[0-9]{1,9}") && pids.contains(Integer.parseInt(pid));
    }
}

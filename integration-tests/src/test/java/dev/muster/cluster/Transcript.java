package dev.muster.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Commands and what they print, from a file in {@code transcripts}. A line that begins with {@code $} is run once; a
 * line with {@code ~} must change nothing, and is repeated until its output is right. The expected output follows the
 * line, errors included; {@code …} stands for any text, and {@code exit N} for a failure.
 *
 * @param client what {@code $CLIENT} stands for: docker or muster
 */
public record Transcript(TestCluster cluster, int host, String client) {
    public static final Path FILES =
            TestCluster.repository().resolve("integration-tests/src/test/resources/transcripts");
    private static final Duration SOON = Duration.ofSeconds(60);

    /** Types all commands of a file, in a new directory. */
    public void play(String name) throws IOException {
        play(name, Files.createTempDirectory(cluster.dir(), name));
    }

    /** The same, in a directory that has what the commands need. */
    public void play(String name, Path directory) throws IOException {
        var steps = Files.readString(FILES.resolve(name + ".txt"))
                .replaceAll("(?m)^(#.*)?\\n", "")
                .split("\\n(?=[$~] )", -1);
        for (var step : steps) {
            var lines = step.lines().toList();
            var command = lines.getFirst().substring(2);
            var expected = Stream.of(
                            String.join("\n", lines.subList(1, lines.size())).split("…", -1))
                    .map(Pattern::quote)
                    .collect(Collectors.joining(".*", "(?s)", ""));
            Runnable check = () -> assertThat(output(directory, command))
                    .as("%s on host %d: %s", client, host, command)
                    .matches(expected);
            if (step.startsWith("~")) {
                Eventually.within(SOON, check::run);
            } else {
                check.run();
            }
        }
    }

    private String output(Path directory, String command) {
        var run = cluster.type(
                host,
                "exec 2>&1; CLIENT=%s; . %s/functions.sh; cd %s; %s".formatted(client, FILES, directory, command));
        return (run.out().replaceAll("(?m) +$", "").strip() + (run.exit() == 0 ? "" : "\nexit " + run.exit())).strip();
    }
}

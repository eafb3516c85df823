package dev.muster.manual;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.Run;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The shell in which a reader follows one page: on the manager, in an empty folder. {@code manual/pages.sh} creates what
 * the page assumes, and closing the terminal removes everything that the page has created.
 */
final class Terminal implements AutoCloseable {

    private static final Path SCRIPT = Manual.ROOT.resolve("integration-tests/src/test/resources/manual/pages.sh");
    private static final Duration WAIT = Duration.ofMinutes(2);
    /** What the reader types into the commands that wait for input. */
    private static final Map<String, String> ANSWERS = Map.of(
            " -it ", "exit", "muster user add ", "a long password", "htpasswd ", "a password", "image prune ", "y");

    private final TestCluster cluster;
    private final Path folder;
    private final String start;

    Terminal(TestCluster cluster, String page) throws IOException {
        this.cluster = cluster;
        this.folder = Files.createDirectories(cluster.dir().resolve("pages").resolve(page));
        this.start = "set -eo pipefail; cd %s; dir=%s page=%s; . %s\n".formatted(folder, cluster.dir(), page, SCRIPT);
    }

    void setUp() {
        run("set_up").ok();
        awaitServices();
    }

    void save(String name, String content) throws IOException {
        Files.writeString(folder.resolve(name), content);
    }

    /** Runs the lines of one block, and waits until all services run. No task may have failed. */
    void type(List<String> lines) throws IOException {
        var exports = new StringBuilder();
        for (var line : lines) {
            System.out.println("$ " + line);
            if (line.startsWith("export ")) {
                exports.append(line).append('\n');
            } else if (line.endsWith("until Ctrl-C")) {
                follow(exports + line);
            } else {
                var command = ANSWERS.entrySet().stream()
                        .filter(answer -> line.contains(answer.getKey()))
                        .map(answer -> "interactively " + quote(line) + " " + quote(answer.getValue()))
                        .findFirst()
                        .orElse(line);
                var run = run(exports + command);
                System.out.print(run.out() + run.err());
                Files.writeString(folder.resolve("output"), run.out(), CREATE, APPEND);
                assertThat(run.exit())
                        .as("the exit code of %s\n%s", line, run.out() + run.err())
                        .isEqualTo(line.contains("# exits with 1") ? 1 : 0);
            }
        }
        awaitServices();
    }

    /** A command that does not end must print something, and keep running. */
    private void follow(String script) {
        try (var command = cluster.typeInBackground(1, "exec bash -c " + quote(start + script + "\n"))) {
            Eventually.within(WAIT, () -> assertThat(command.out()).as(script).isNotEmpty());
            assertThat(command.endsWithin(Duration.ofSeconds(1)))
                    .as("%s has ended: %s", script, command.out())
                    .isFalse();
        }
    }

    private void awaitServices() {
        Eventually.within(
                WAIT, () -> assertThat(run("unfinished_services").ok()).isEmpty());
        assertThat(run("failed_tasks").ok()).isEmpty();
    }

    private Run run(String script) {
        return cluster.on(1, "bash", "-c", start + script);
    }

    private static String quote(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    @Override
    public void close() {
        run("clean_up").ok();
        Eventually.within(WAIT, () -> assertThat(run("containers").ok()).isEmpty());
        run("clean_up_nodes").ok();
    }
}

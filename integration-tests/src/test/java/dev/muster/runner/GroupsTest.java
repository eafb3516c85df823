package dev.muster.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.architecture.SourceTree;
import dev.muster.cluster.Run;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares the tags in the tests' sources with the jobs that {@code deploy/test.sh} plans. */
class GroupsTest {
    private static final Path ROOT = TestCluster.repository();
    private static final Set<String> OTHER_TAGS = Set.of("\"kernel\"", "\"slow\"", "\"cluster\"");

    private static Run list(String variables, String options) {
        return Run.command(
                Duration.ofMinutes(3),
                List.of(
                        "sh",
                        "-c",
                        "MUSTER_GROUP= " + variables + " \"$0\"/deploy/test.sh --list " + options,
                        "" + ROOT));
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern, Pattern.MULTILINE)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void everyTestIsInTheUsualRunOrInAGroup() throws IOException {
        var jobs = list("", "--all").lines();
        for (Path file : SourceTree.files()) {
            String name = ROOT.relativize(file).toString();
            if (name.contains("/src/test/")) {
                checkTags(name, Files.readString(file), jobs);
            }
        }
        assertThat(find("^\\| `(\\w+)` \\|", Files.readString(ROOT.resolve("CONTRIBUTING.md"))))
                .as("the groups in CONTRIBUTING.md")
                .containsAll(find("^(?!usual)(\\w+)[.]", String.join("\n", jobs)));
    }

    private static void checkTags(String file, String source, List<String> jobs) {
        boolean onCluster = file.endsWith("IT.java");
        if (!file.endsWith("/OnCluster.java")) {
            assertThat(!find("^ *(@OnCluster|@Tag\\(\"cluster)", source).isEmpty())
                    .as("%s starts a cluster if, and only if, its name ends with IT", file)
                    .isEqualTo(onCluster);
        }
        String part = onCluster
                ? file.replaceFirst("^integration-tests/src/test/java/dev/muster/(\\w+)/\\w+[.]java", "$1")
                : file.replaceFirst("/src/.*", "").replace('/', '-');
        var groups = find("^ *@Tag\\((.*)\\)", source).stream()
                .filter(tag -> !OTHER_TAGS.contains(tag))
                .map(tag -> tag.replaceFirst("^\"group[.](?!usual)(.*)\"$", "$1"))
                .toList();
        if (source.contains("\n@Tag(\"group.")) {
            assertThat(groups).as("the groups of %s", file).hasSize(1);
        } else {
            assertThat(jobs).as("the job for %s, which has no group", file).contains("usual." + part);
        }
        for (String group : groups) {
            assertThat(jobs).as("the job for the tag %s of %s", group, file).contains(group + "." + part);
        }
    }

    @Test
    void theOptionRunsAGroupAloneAndTheVariableAddsIt() {
        assertThat(list("", "--group life").lines()).contains("life.life").noneMatch(job -> job.startsWith("usual."));
        assertThat(list("MUSTER_GROUP=life", "").lines()).contains("life.life", "usual.smoke", "usual.worker");
        assertThat(list("", "--group life lief").err()).contains("there is no group 'lief'");
    }

    @Test
    void oneTestNeedsOnlyItsOwnJob() {
        assertThat(list("", "--test runner.JobsTest#name").lines()).containsExactly("build", "usual.integration-tests");
        assertThat(list("", "--test usual.quickstart").lines()).containsExactly("build", "images", "usual.quickstart");
    }
}

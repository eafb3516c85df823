package dev.muster.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.FeatureLevel;
import dev.muster.cli.Muster;
import dev.muster.cli.console.Console;
import dev.muster.node.host.BuildFacts;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that the changelog, the command and the daemon name the version of the pom. */
class VersionTest {

    private final String revision = find("pom.xml", "<revision>(.*)</revision>").getFirst();
    private final List<String> headings = find("CHANGELOG.md", "(?m)^## (.*)$");

    private static List<String> find(String file, String pattern) {
        return Pattern.compile(pattern)
                .matcher(SourceTree.lines(SourceTree.root().resolve(file)))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void theChangelogBeginsWithThisVersion() {
        assertThat(headings).first().isEqualTo(revision);
    }

    @Test
    void theFeatureLevelsNameTheLastTwoReleases() {
        assertThat(find("CHANGELOG.md", "(?m)^## (.*)$"))
                .startsWith(FeatureLevel.CURRENT_RELEASE, FeatureLevel.PREVIOUS_RELEASE);
    }

    @Test
    void noVersionIsASnapshot() {
        assertThat(revision).matches("\\d+[.]\\d+[.]\\d+");
        assertThat(headings).allMatch(heading -> heading.matches("\\d+[.]\\d+[.]\\d+"));
    }

    @Test
    void theCommandPrintsThisVersion() {
        var printed = new ByteArrayOutputStream();
        var out = new PrintStream(printed, true, UTF_8);
        var console = new Console(
                out,
                out,
                InputStream.nullInputStream(),
                Console.Terminal.NONE,
                Map.of(),
                SourceTree.root(),
                InstantSource.fixed(Instant.EPOCH),
                () -> 0);

        assertThat(Muster.run(List.of("--version"), console)).isZero();
        assertThat(printed.toString(UTF_8)).startsWith("Muster version " + revision + ", build ");
    }

    @Test
    void theDaemonHasThisVersion() {
        assertThat(BuildFacts.read().version()).isEqualTo(revision);
    }
}

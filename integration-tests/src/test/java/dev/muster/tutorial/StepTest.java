package dev.muster.tutorial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

class StepTest {
    @Test
    void readsFilesCommandsAndExitCodes() {
        assertThat(Step.of("""
                Save this as `a.yml`:

                ```yaml
                a:

                    b: 1
                ```
                ```console
                $ true
                $ diff a b
                one

                two
                $ echo $?
                1
                ```
                """))
                .containsExactly(
                        new Step.Save("a.yml", "a:\n\n    b: 1\n"),
                        new Step.Type("true", new Output(""), 0),
                        new Step.Type("diff a b", new Output("one\n\ntwo\n"), 1));
    }

    @Test
    void refusesBlocksThatWouldNotBeTested() {
        for (String page :
                List.of("Text\n\n    ls\n", "## Title\n    ls\n", "```sh\nls\n```\n", "```console\nls\n```\n")) {
            assertThatIllegalArgumentException().as(page).isThrownBy(() -> Step.of(page));
        }
    }

    @Test
    void readsEveryCommandOfTheTutorial() throws IOException {
        String page = Files.readString(TutorialIT.PAGE);

        assertThat(Step.of(page)).filteredOn(Step.Type.class::isInstance).hasSize((int) page.lines()
                .filter(line -> line.strip().startsWith("$ ") && !line.equals("$ echo $?"))
                .count());
    }

    @Test
    void onlyIdsTimesNodesAndGapsMayDifferFromTheRealOutput() {
        var output =
                new Output("ID NAME\n…\ncy5n0i5d16z7   web.1   node-2   Shutdown   Failed 4 seconds ago   exit …\n");
        String real = "ID NAME\nother\n7c3geofqckyx web.1 node-3 Shutdown Failed About a minute ago exit (1)\n";

        assertThat(output.matches(real)).isTrue();
        assertThat(output.matches(real.replace("other\n", ""))).isTrue();
        assertThat(List.of(
                        real.replace("web.1", "web.2"),
                        real.replace("Failed", "Complete"),
                        real + "more\n",
                        "Warning\n" + real,
                        ""))
                .noneMatch(output::matches);
        assertThat(new Output("").matches("Warning\n")).isFalse();
    }
}

package dev.muster.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the blocks of a page become the steps of {@link ManualIT}. */
class ExampleBlocksTest {

    @Test
    void everyBlockOfTheManualCanRunOrSaysWhyNot() {
        for (var page : Manual.pages()) {
            assertThatNoException().as("%s", page).isThrownBy(() -> Example.of(Manual.read(page)));
        }
    }

    @Test
    void blocksRunUnlessACommentSkipsThem() {
        var stack = "services:\n  web: {image: nginx}\n";
        var page = """
                ```yaml
                %1$s```
                ```console
                $ muster stack deploy -c a.yml shop
                Creating service shop_web
                ```
                <!-- skip: installs -->

                ```sh
                apt install muster
                ```
                ```yaml
                %1$s```
                ```sh
                # a comment
                TAG=1 muster service logs \\
                  --grep 'a|b' web   # first; then more
                ```
                ```json
                {}
                ```
                <!-- skip rest: needs Docker -->

                ```yaml
                %1$s```
                """.formatted(stack);

        assertThat(Example.of(page))
                .containsExactly(
                        new Example.StackFile(Optional.of("a.yml"), stack),
                        new Example.Commands(List.of("muster stack deploy -c a.yml shop")),
                        new Example.Skipped("installs"),
                        new Example.StackFile(Optional.empty(), stack),
                        new Example.Commands(
                                List.of("TAG=1 muster service logs   --grep 'a|b' web   # first; then more")),
                        new Example.Text(),
                        new Example.Skipped("needs Docker"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mv a b", "A=1 mv a b", "echo a | mv a b", "echo a && mv a b", "echo $(mv a b)"})
    void rejectsProgramsThatCouldChangeThisMachine(String line) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Example.of("```sh\n" + line + "\n```\n"))
                .withMessageContaining("does not run 'mv'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"<!-- skip: a -->\n\nText\n\n```sh\necho\n```\n", "```sh\necho\n```\n<!-- skip rest: a -->\n"})
    void rejectsACommentThatAppliesToNoBlock(String page) {
        assertThatIllegalArgumentException().isThrownBy(() -> Example.of(page)).withMessageContaining("no block");
    }
}

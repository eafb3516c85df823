package dev.muster.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.StackFile;
import dev.muster.stack.load.StackLoader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StackTextsTest {
    private static StackFile kept(String text) {
        return StackTexts.kept(List.of(new StackLoader.Source("shop.yml", text)))
                .getFirst();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "services: {web: {image: 'nginx:${TAG}', environment: {A: b}}}",
                "secrets: {key: {file: ./key}}",
                "secrets: {key: {content: '${KEY}'}}",
                "secrets: {key: {environment: KEY}}",
                "configs: {site: {content: 'listen 80'}}"
            })
    void aFileIsKeptAsItWasWritten(String text) {
        assertThat(kept(text))
                .isEqualTo(
                        StackFile.newBuilder().setName("shop.yml").setText(text).build());
    }

    @ParameterizedTest
    @ValueSource(strings = {"content: hunter2", "content: 'hunter${N}'", "content: '${KEY:-hunter2}'"})
    void aSecretThatIsInTheFileIsNotKept(String definition) {
        StackFile file = kept("secrets: {key: {" + definition + "}}");
        assertThat(file.getText()).isEmpty();
        assertThat(file.getLeftOut()).isEqualTo("it contains the value of a secret");
    }

    @Test
    void filesThatAreTooLargeTogetherHaveOnlyTheirNames() {
        var half = new StackLoader.Source("half.yml", "#".repeat(StackTexts.MAX_BYTES / 2));
        assertThat(StackTexts.kept(List.of(half, half)))
                .allMatch(file -> file.getLeftOut().isEmpty());
        assertThat(StackTexts.kept(List.of(half, half, new StackLoader.Source("one.yml", "#"))))
                .extracting(StackFile::getName, StackFile::getText, StackFile::getLeftOut)
                .contains(org.assertj.core.groups.Tuple.tuple("one.yml", "", "the files are larger than 256 kB"));
    }

    @Test
    void theVariablesOfATextAreKnown() {
        assertThat(StackTexts.variables("""
            # $NOT this
            image: "web:${TAG:?which}"
            command: echo $$HOME $USER ${A:-${B}}
            """)).containsExactly("A", "B", "TAG", "USER");
    }
}

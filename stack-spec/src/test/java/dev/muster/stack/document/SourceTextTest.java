package dev.muster.stack.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SourceTextTest {

    private final Problems problems = new Problems();

    @Test
    void namesThePlaceOfWhatIsNotUtf8() {
        byte[] bytes = "a: b\r\nc: d\rPASSWORD: K\u00E4se\n".getBytes(Charset.forName("windows-1252"));
        assertThat(SourceText.decode("f", bytes, problems)).isEmpty();
        assertThat(problems.all())
                .singleElement()
                .hasToString("f:3:12: the text is not UTF-8 (save the file as UTF-8)");
    }

    @Test
    void anEnvFileIsReadWhateverEndsItsLines() {
        for (String end : new String[] {"\n", "\r\n", "\r"}) {
            String text = String.join(end, "A=1", "  # no", "", "B= 2 ", "C", "D=");
            var variables = EnvLines.read("f", text.getBytes(Charset.forName("UTF-16")), problems, problems);
            assertThat(variables.stream()
                            .map(variable -> variable.at().line()
                                    + variable.name()
                                    + variable.value().map(value -> "=" + value).orElse("")))
                    .containsExactly("1A=1", "4B= 2 ", "5C", "6D=");
        }
        assertThat(problems.none()).isTrue();
    }

    @Test
    void aCarriageReturnWithinALineIsPartOfTheValue() {
        assertThat(EnvLines.read("f", "A=1\rB=2\r\n".getBytes(Charset.forName("UTF-8")), problems, problems))
                .singleElement()
                .satisfies(variable -> assertThat(variable.value()).contains("1\rB=2"));
    }

    @Test
    void linesOfOtherKindsOfFilesAreExplained() {
        String text = "export A=1\nB: 2\nC = 3\nD=\"4\"\n```\nE=\u201C5\u201D\n=6\n";
        Problems warnings = new Problems();
        EnvLines.read("f", text.getBytes(Charset.forName("UTF-8")), problems, warnings);
        assertThat(problems.all().stream().map(Problem::toString).collect(Collectors.joining("\n")))
                .isEqualTo("""
                    f:1:1: variable 'export A' contains whitespaces (write A=VALUE)
                    f:2:1: variable 'B: ' contains whitespaces (write B=VALUE)
                    f:3:1: variable 'C ' contains whitespaces (write C=VALUE)
                    f:7:1: no variable name on this line\
                    """);
        assertThat(warnings.all().stream().map(Problem::toString).collect(Collectors.joining("\n")))
                .isEqualTo("""
                    f:4:1: the quotes are part of D's value (remove them if they should not be)
                    f:5:1: this line sets no variable (expected NAME=VALUE)
                    f:6:1: E's value has the character U+201C, left double quotation mark: replace or delete it\
                    """);
    }
}

package dev.muster.stack.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The error messages for invalid YAML, and for characters that only look like YAML's syntax. */
class BrokenYamlTest {

    private final Problems problems = new Problems();
    private final Problems warnings = new Problems();

    private String read(String text) {
        YamlReader.read("f", text, problems, warnings);
        return said(problems);
    }

    private static String said(Problems problems) {
        return problems.all().stream().map(Problem::toString).collect(Collectors.joining("\n"));
    }

    /** Lines below {@code services:} and {@code  web:}, where ⏎ ends a line and · is a space at its beginning. */
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '\0', textBlock = """
        ····image: x⏎·api:                  => f:4:2: yaml: api is indented by 1, but the lines around it by 2
        ····image: x⏎···api:                => f:4:4: yaml: api is indented by 3, but the lines around it by 2 or 4
        ····test: [x]⏎······user: y           => f:4:7: yaml: user is indented by 6, but the lines around it by 4
        ····ports:⏎······- 80⏎·····- 81         => f:5:6: yaml: the line is indented by 5, but the lines around it by 6
        ····a: "x⏎····b: y⏎····c: "z"           => f:3:8: yaml: this quote is not closed in its line (the next one is in line 5)
        ····a: 'x⏎····b: y                    => f:3:8: yaml: this quote is not closed
        ····a: echo b: c                    => f:3:8: yaml: the value contains a colon followed by a space (put quotes around it: 'echo b: c', or begin a new line if it is a separate key)
        ····a: `x`                          => f:3:8: yaml: a string cannot begin with ` (put quotes around it: '`x`')
        ····a: @x                           => f:3:8: yaml: a string cannot begin with @ (put quotes around it: '@x')
        ····a: {b: @x, c: d}                => f:3:12: yaml: a string cannot begin with @ (put quotes around it: '@x')
        ····a: %x                           => f:3:8: yaml: a string cannot begin with % (put quotes around it: '%x')
        ····a: */5 * * * *                  => f:3:8: yaml: a string cannot begin with *, which refers to an anchor (put quotes around it: '*/5 * * * *')
        ····a: &x&'y                        => f:3:8: yaml: a string cannot begin with &, which is an anchor (put quotes around it: "&x&'y")
        ····image:x⏎····user: y               => f:3:10: yaml: a space is missing after image:
        ····deploy⏎······mode: y              => f:3:11: yaml: a colon is missing after deploy (or indent the line, if it belongs to the one above)
        ····a: [b, c⏎····d: e                 => f:4:6: yaml: expected a comma or ] (the [ in line 3 is not closed, or a comma is missing)
        ····a: "b" c                        => f:3:12: yaml: text after the closing quote (put quotes around the whole value; inside of '…' a ' is written '')
        ····a: "b\\d"                       => f:3:11: yaml: unknown escape sequence in a double-quoted string (write \\\\ for a \\, or use single quotes)
        ····a: {{ b }}                      => f:3:9: Non-string key in services.web.a: a mapping (keys are strings; put quotes around a string that begins with { or [)
        ····a: {<: *b, c: "d"               => f:3:12: yaml: found undefined alias b (put quotes around a string that begins with *, or define the anchor with &)
        ····a: {*b: [c]⏎}·d                 => f:3:9: yaml: found undefined alias b (put quotes around a string that begins with *, or define the anchor with &)
        ····a: b⏎```                        => f:4:1: yaml: ``` is Markdown, not YAML (delete this line)
        ····a: b⏎=======                    => f:4:1: yaml: unresolved merge conflict marker (keep one of the two versions, and delete the lines with <<<<<<<, ======= and >>>>>>>)
        """)
    void saysWhatIsWrongWhereItIsWrong(String lines, String expected) {
        assertThat(read("services:\n  web:\n" + lines.replace('⏎', '\n').replace('·', ' ') + "\n"))
                .isEqualTo(expected);
    }

    @Test
    void tabsSeparateAndDoNotIndent() {
        assertThat(read("a:\tb\nc: [d,\t\"e\tf\"]\t# g\n\t\nh: |\n  i\tj\nk: l\tm\t\n"))
                .isEmpty();
        assertThat(read("a:\n-\tb: c\n-\td\n")).isEmpty();
        assertThat(read("{\n\t\"a\":\t{\n\t\t\"b\": [1,\t2]\n\t}\n}\n")).isEmpty();
        assertThat(read("a:\n\tb: c\n")).isEqualTo("f:2:1: yaml: the line is indented with a tab (indent with spaces)");
    }

    @Test
    void tabsWithinTextsStay() {
        Value.Mapping root = (Value.Mapping)
                YamlReader.read("f", "a: x\ty\t\nb: \"x\ty\"\nc: |\n  x\ty\nd:\t'x'\n", problems, warnings)
                        .orElseThrow();
        assertThat(root.text("a") + root.text("b") + root.text("c") + root.text("d"))
                .isEqualTo("x\tyx\tyx\ty\nx");
    }

    @Test
    void lettersThatLookLikeOthersExplainProblems() {
        assertThat(read("a:\n\u00A0 b: c\n  d: e\n"))
                .endsWith("column 1 has a no-break space (U+00A0): replace it with a normal one)");
        assertThat(read("\u00A0a: b\n")).isNotEmpty();
        assertThat(said(warnings))
                .isEqualTo(
                        "f:1:1: `\u00A0a` begins or ends with a no-break space (U+00A0): replace it with a normal one");
    }

    @Test
    void typographicQuotesAreWarnedOf() {
        assertThat(read("a: \u201Cb\u201D\nc: d\u2019s\n\u2026: \"\u201Ce\u201D\"\n"))
                .isEmpty();
        assertThat(said(warnings))
                .isEqualTo("f:1:4: `\u201Cb\u201D` begins or ends with the typographic quote \u201C: write \" or '");
    }

    @Test
    void controlCharactersAreNamedWithTheirPlace() {
        assertThat(read("a: b\r\nc: d\re: f\bg\n")).isEqualTo("f:3:5: yaml: the control character U+0008 (delete it)");
    }

    @Test
    void tagsOfOtherProgramsArePassedOver() {
        Value.Mapping root = (Value.Mapping)
                YamlReader.read("f", "a: !reset null\nb: !local info\nc: !override [1]\n", problems, warnings)
                        .orElseThrow();
        assertThat(problems.none()).isTrue();
        assertThat(root.fields().get("a").value().isNull()).isTrue();
        assertThat(root.text("b")).isEqualTo("info");
        assertThat(said(warnings)).isEqualTo("""
            f:1:4: the tag !reset has no effect in a stack file
            f:2:4: the tag !local has no effect in a stack file
            f:3:4: the tag !override has no effect in a stack file\
            """);
    }
}

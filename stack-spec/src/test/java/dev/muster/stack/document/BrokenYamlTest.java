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

    /** Lines below {@code services:} and {@code  web:}, where ⏎ ends a line, · is a space, → a tab and ⍽ a no-break space. */
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '\0', textBlock = """
        ····image: x⏎→user: y              => 4:1  => the line is indented with a tab
        ····image: x⏎···api:               => 4:4  => wrong indentation
        ····test: [x]⏎······user: y        => 4:7  => wrong indentation
        ····ports:⏎······- 80⏎·····- 81    => 5:6  => wrong indentation
        ····a:⏎······- b⏎······c: d        => 5:7  => a list and a mapping are mixed
        ····a:⏎······c: d⏎······- b        => 5:7  => a list and a mapping are mixed
        ····a: b⏎<<<<<<<·HEAD⏎····c: d     => 4:1  => unresolved merge conflict
        ····image: x⏎······user: y         => 4:11 => indented too far, so it continues the value in line 3
        ····image:x⏎····user: y            => 3:5  => a colon or the space after it is missing
        ····image: x⏎····user:y⏎····a: b   => 4:5  => a colon or the space after it is missing
        ····deploy⏎······mode: y           => 3:5  => a colon or the space after it is missing
        ····image: x⏎····user y            => 4:5  => a colon or the space after it is missing
        ····a: "x⏎····b: y⏎····c: "z"      => 3:8  => this quote is not closed in its line
        ····a: 'x⏎····b: y                 => 3:8  => this quote is not closed in its line
        ····a: echo b: c                   => 3:14 => a value with a colon before a space or at its end needs quotes
        ····a: *                           => 3:8  => a value that begins with * needs quotes
        ····a: */5 * * * *                 => 3:8  => a value that begins with * needs quotes
        ····a: {b: @x, c: d}               => 3:12 => a value that begins with @ needs quotes
        ····a: b⏎```                       => 4:1  => ``` is Markdown, not YAML
        ····a: *b                          => 3:8  => no anchor has this name
        ····a: [b, c⏎····d: e              => 3:12 => the [ in line 3 is not closed, or a comma is missing
        ····a: 'it's'                      => 3:12 => the whole value needs quotes
        ····😀: "😀" c                     => 3:12 => the whole value needs quotes
        ····a: "b\\d"                      => 3:8  => a \\ must be written as \\\\
        ····a: {{ b }}                     => 3:9  => put quotes around a string that begins with { or [
        ····image: x⏎····image: y          => 4:5  => mapping key "image" already defined at line 3
        ····image:⍽x⏎····user: y           => 3:5  => column 11 has the character U+00A0, no-break space
        ····a: x⏎··⍽⍽user: y⏎····b: c      => 4:11 => column 3 has the character U+00A0, no-break space
        """)
    void anOrdinaryMistakeGetsItsLineAndCause(String lines, String position, String cause) {
        String text =
                lines.replace('⏎', '\n').replace('·', ' ').replace('→', '\t').replace('⍽', '\u00A0');

        assertThat(read("services:\n  web:\n" + text + "\n"))
                .startsWith("f:" + position + ": ")
                .contains(cause)
                .hasLineCount(1);
    }

    @Test
    void theParsersMessageFollowsTheCause() {
        assertThat(read("a: 'b"))
                .isEqualTo(
                        "f:1:4: yaml: this quote is not closed in its line (the parser says: found unexpected end of stream)");
    }

    @Test
    void anEscapeThatTheParserCannotReadIsAProblem() {
        assertThat(read("a: \"\\UFFFFFFFF\"")).startsWith("f: yaml: an escape sequence or a tag is invalid");
    }

    @Test
    void tabsSeparateAndDoNotIndent() {
        assertThat(read("a:\tb\nc: [d,\t\"e\tf\"]\t# g\n\t\nh: |\n  i\tj\nk: l\tm\t\n"))
                .isEmpty();
        assertThat(read("a:\n-\tb: c\n-\td\n")).isEmpty();
        assertThat(read("{\n\t\"a\":\t{\n\t\t\"b\": [1,\t2]\n\t}\n}\n")).isEmpty();
        assertThat(read("a:\n\tb: c\n")).startsWith("f:2:1: yaml: the line is indented with a tab");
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
    void aSpecialSpaceInValidYamlIsWarnedOf() {
        assertThat(read("\u00A0a: b\n")).isEmpty();
        assertThat(said(warnings))
                .isEqualTo(
                        "f:1:1: `\u00A0a` begins or ends with the character U+00A0, no-break space: replace or delete it");
    }

    @Test
    void typographicQuotesAreWarnedOf() {
        assertThat(read("a: \u201Cb\u201D\nc: d\u2019s\n\u2026: \"\u201Ce\u201D\"\n"))
                .isEmpty();
        assertThat(said(warnings))
                .isEqualTo(
                        "f:1:4: `\u201Cb\u201D` begins or ends with the character U+201C, left double quotation mark: replace or delete it");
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

package dev.muster.api.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.gotemplate.TemplateFailure;
import dev.muster.api.gotemplate.TemplateFunction;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExpansionTest {
    private static final Map<String, Object> VALUES = Map.of(
            "Service", Map.of("ID", "s1", "Name", "web", "Labels", Map.of("tier", "front", "b.c", "Größe")),
            "Node", Map.of("Hostname", "höst"),
            "Task", Map.of("Slot", "3"));
    private static final Map<String, TemplateFunction> FUNCTIONS =
            Map.of("env", TemplateFunction.of(1, arguments -> "value of " + arguments.getFirst()));

    private static String expand(String text) {
        return new String(
                Expansion.payload(text.getBytes(StandardCharsets.UTF_8), VALUES, FUNCTIONS), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            quoteCharacter = '~',
            value = {
                "plain ! plain",
                "{{.Service.Name}}.{{ .Task.Slot }} ! web.3",
                "{{index .Service.Labels \"tier\"}} ! front",
                "{{index .Service.Labels \"none\"}}x ! x",
                "{{index .Service.Labels \"b.c\"}} ! Größe",
                "{{.Service.Labels.tier}} ! front",
                "{{.Service.Labels}} ! map[b.c:Größe tier:front]",
                "a {{- /* why */ -}} b ! a {{- /* why */ -}} b",
                "a {{- \"x\" -}} b ! axb",
                "{{env \"K\"}} ! value of K",
                "{{\"K\" | env | printf \"<%s>\"}} ! <value of K>",
                "{{if eq .Task.Slot \"3\"}}third{{else}}other{{end}} ! third",
                "{{if eq .Task.Slot \"1\"}}a{{else if eq .Task.Slot \"2\" \"3\"}}b{{else}}c{{end}} ! b",
                "{{if and (eq 1 1) (not false)}}yes{{end}} ! yes",
                "{{printf \"%s-%d%% %q\" .Service.Name 7 \"a\\\"b\"}} ! web-7% \"a\\\"b\"",
                "{{join \"-\" \"a\" .Service.Name}} ! a-web",
                "{{len .Node.Hostname}} ! 5",
                "{{`}}`}} ! }}",
                "{{print (index .Service.Labels \"tier\") 1 true}} ! front1true",
                "{{range $name, $value := .Service.Labels}}{{$name}}={{$value}};{{end}} ! b.c=Größe;tier=front;",
                "{{with env \"K\"}}<{{.}}>{{end}}{{$slot := .Task.Slot}}{{$slot}} ! <value of K>3",
                "{{lt 1 2}} {{ge \"b\" \"a\"}} {{ne 1 1}} ! true true false",
            })
    void expands(String template, String expected) {
        if (template.contains("/*")) {
            assertThat(expand(template)).isEqualTo("ab");
        } else {
            assertThat(expand(template)).isEqualTo(expected);
        }
    }

    @Test
    void keepsBytesThatAreNoText() {
        byte[] payload = {(byte) 0xff, '{', '{', '.', 'T', 'a', 's', 'k', '.', 'S', 'l', 'o', 't', '}', '}', (byte) 0xc3
        };

        assertThat(Expansion.payload(payload, VALUES, FUNCTIONS)).containsExactly((byte) 0xff, '3', (byte) 0xc3);
    }

    @Test
    void writesTextsOfThePayloadInUtf8() {
        var payload = "ä {{.Node.Hostname}}".getBytes(StandardCharsets.UTF_8);

        assertThat(new String(Expansion.payload(payload, VALUES, FUNCTIONS), StandardCharsets.UTF_8))
                .isEqualTo("ä höst");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            quoteCharacter = '~',
            value = {
                "{{.Service.Nme}} ! template: in {{.Service.Nme}}: map has no entry for key \"Nme\"; there"
                        + " are ID, Labels, Name",
                "{{.Foo}} ! template: in {{.Foo}}: map has no entry for key \"Foo\"; there are Node, Service, Task",
                "{{.Service.Name.X}} ! template: in {{.Service.Name.X}}: can't evaluate field X of web",
                "{{foo}} ! template: in {{foo}}: function \"foo\" not defined",
                "{{.Service.Name ! template: unclosed action {{.Service.Name",
                "{{define \"x\"}} ! template: in {{define \"x\"}}: define is not supported",
                "ä{{.Größe}} ! template: in {{.Größe}}: map has no entry for key \"Größe\"; there are Node, Service,"
                        + " Task",
                "{{if true}} ! template: {{if true}} has no {{end}}",
                "{{end}} ! template: unexpected {{end}}",
                "{{$x}} ! template: in {{$x}}: undefined variable \"$x\"",
                "{{.Task.Slot .Task.Slot}} ! template: in {{.Task.Slot .Task.Slot}}: Slot takes no" + " arguments",
                "{{}} ! template: in {{}}: a value is missing",
                "{{1e999999999}} ! template: in {{1e999999999}}: the number 1e999999999 is out of range",
                "{{(print 1}} ! template: in {{(print 1}}: a ) is missing",
                "{{printf \"%z\" 1}} ! template: in {{printf \"%z\" 1}}: printf supports %s, %v, %d, %q, %t, %x, %f and"
                        + " %%, not \"%z\"",
            })
    void refusesWithTheReason(String template, String message) {
        assertThatThrownBy(() -> expand(template))
                .isInstanceOf(TemplateFailure.class)
                .hasMessageStartingWith(message);
    }

    @Test
    void boundsWhatItWrites() {
        Map<String, TemplateFunction> large =
                Map.of("large", TemplateFunction.of(0, arguments -> "x".repeat(1024 * 1024)));
        var payload = "{{large}}{{large}}{{large}}".getBytes(StandardCharsets.UTF_8);

        assertThatThrownBy(() -> Expansion.payload(payload, VALUES, large))
                .hasMessageContaining("expands to more than 2097152 bytes");
    }

    /** Each line doubles the text, or runs the one below it for each label. */
    @ParameterizedTest
    @ValueSource(strings = {"{{$x = print $x $x}}", "{{range $.Service.Labels}}{{range $.Service.Labels}}"})
    void boundsItsWork(String line) {
        boolean loops = line.contains("range");
        String text = "{{$x := \"ab\"}}" + line.repeat(loops ? 15 : 40) + "{{end}}{{end}}".repeat(loops ? 15 : 0);

        assertThatThrownBy(() -> expand(text))
                .hasMessageContaining("the template copies too much data or loops too often");
    }

    @Test
    void boundsWhatItHasToReadAndToRemember() {
        String variables =
                IntStream.range(0, 1000).mapToObj(i -> "{{$a" + i + " := 1}}").collect(Collectors.joining());

        assertThatThrownBy(() -> expand(variables)).hasMessageContaining("more than 1000 variables");
        assertThatThrownBy(() -> expand("{{" + "1".repeat(1001) + "}}"))
                .hasMessageContaining("a number has more than 1000 digits");
    }
}

package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.monitoring.health.Mark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The style sheet has no rule for something that no page contains. */
class StyleSheetTest {
    private static final Path SHEET = Path.of("src/main/resources/dashboard/muster.css");
    /** The colours of log lines are numbered by code, and uPlot has classes of its own. */
    private static final String OF_CODE = "a[1-6]|uplot|u-.*";

    private final String sheet = Files.readString(SHEET).replaceAll("(?s)/[*].*?[*]/", "");

    StyleSheetTest() throws IOException {}

    private static Set<String> found(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String sources(String... endings) throws IOException {
        var text = new StringBuilder();
        try (var files = Files.walk(Path.of("src/main"))) {
            for (Path file : files.filter(file -> !file.equals(SHEET)).toList()) {
                if (Stream.of(endings).anyMatch(file.toString()::endsWith)) {
                    text.append(Files.readString(file));
                }
            }
        }
        return text.toString();
    }

    private String selectors() {
        return sheet.replaceAll("[{][^{}]*}", "\n").replaceAll("@[^{]*[{]", "");
    }

    @Test
    void eachClassIsUsed() throws IOException {
        var values = found("(?:class=|css = )(\"(?:[$][{][^}]*}|[^\"])*\")", sources(".jte", ".js"));
        values.addAll(found("('[^'\n]*'|`[^`\n]*`|\"[a-z -]+\")", sources(".js", ".mjs", ".java")));
        values.addAll(found("(?:[?:=] )(\"[a-z -]+\")", sources(".jte")));
        var used = found("([\\w-]+)", String.join(" ", values));
        Stream.of(Mark.values()).map(Mark::css).forEach(used::add);

        assertThat(found("[.]([a-z][\\w-]*)", selectors()))
                .hasSizeGreaterThan(100)
                .filteredOn(name -> !used.contains(name) && !name.matches(OF_CODE))
                .isEmpty();
    }

    @Test
    void eachIdIsUsed() throws IOException {
        assertThat(found("id ?= ?\"([\\w-]+)\"", sources(".jte", ".js")))
                .containsAll(found("#([a-z][\\w-]*)", selectors()));
    }

    @Test
    void eachVariableIsDefinedAndUsed() throws IOException {
        var defined = found("(--[\\w-]+):", sheet);
        defined.addAll(found("setProperty[(]'(--[\\w-]+)'", sources(".js")));

        assertThat(found("var[(](--[\\w-]+)", sheet)).containsExactlyInAnyOrderElementsOf(defined);
    }
}

package dev.muster.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.text.LetterCase;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A sentence that links to a section of {@code speed.md} may repeat only measurements that this section has. */
class RepeatedNumbersTest {
    private static final Pattern LINK = Pattern.compile("speed[.]md#([\\w-]+)");
    private static final Pattern MEASUREMENT =
            Pattern.compile("(?<![\\d.,])(\\d[\\d.,]*(%| (m?s|[kMG]i?B|Gb/s)\\b)|\\d+(,\\d{3})+)");

    private final String speed = Manual.read(Manual.DOCS.resolve("speed.md"));
    private final String readme = Manual.read(Manual.ROOT.resolve("README.md"));

    @Test
    void theReadmeAndTheManualAgreeWithTheMeasurements() {
        assertThat(differences(readme)).isEmpty();
        for (var page : Manual.pages()) {
            assertThat(differences(Manual.read(page))).as("%s", page).isEmpty();
        }
    }

    @Test
    void eachFigureInTheReadmeLinksToItsMeasurement() {
        var lines = readme.split("\n## Measurements\n", -1)[1].split("\n## ", -1)[0].lines();

        assertThat(lines.filter(line -> !measurements(line).isEmpty()))
                .isNotEmpty()
                .allMatch(line -> LINK.matcher(line).find() && !line.contains(". "));
    }

    @Test
    void findsANumberThatTheSectionLacks() {
        assertThat(differences("It takes 9.99 s. [A start](speed.md#starting-a-service) takes 0.001 s."))
                .containsExactly("0.001 s is not in #starting-a-service");
    }

    private List<String> differences(String page) {
        var differences = new ArrayList<String>();
        for (var sentence : page.split("[.] |\n", -1)) {
            var link = LINK.matcher(sentence);
            if (link.find()) {
                var measured = measurements(section(link.group(1)));
                measurements(sentence).stream()
                        .filter(number -> !measured.contains(number))
                        .forEach(number -> differences.add(number + " is not in #" + link.group(1)));
            }
        }
        return differences;
    }

    private String section(String anchor) {
        for (var section : speed.split("\n## ", -1)) {
            if (LetterCase.lower(section).startsWith(anchor.replace('-', ' ') + "\n")) {
                return section;
            }
        }
        return "";
    }

    private static List<String> measurements(String text) {
        return MEASUREMENT.matcher(text).results().map(MatchResult::group).toList();
    }
}

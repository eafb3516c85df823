package dev.muster.manager.dashboard.view.payload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lines are written as letters; each begins with a mark for what happened to it. */
class LineDifferenceTest {
    private static String between(String before, String after) {
        return LineDifference.between(lines(before), lines(after)).stream()
                .map(line -> switch (line.change()) {
                    case SAME -> line.text();
                    case ADDED -> "+" + line.text();
                    case REMOVED -> "-" + line.text();
                    case GAP -> "…";
                })
                .collect(Collectors.joining(" "));
    }

    private static String lines(String letters) {
        return letters.chars().mapToObj(Character::toString).collect(Collectors.joining("\n"));
    }

    @ParameterizedTest
    @CsvSource({
        "abc, abc, ''",
        "abc, abxc, a b +x c",
        "abc, ac, a -b c",
        "abc, axc, a -b +x c",
        "abcdefghij, abcdefghix, … g h i -j +x",
        "xabcdefghy, abcdefgh, -x a b c … f g h -y",
        "abcd, bcde, -a b c d +e",
    })
    void tellsWhatCameAndWentWithSomeLinesAround(String before, String after, String expected) {
        assertThat(between(before, after)).isEqualTo(expected);
    }

    @Test
    void longTextsThatShareNothingAreToldAsReplaced() {
        String before = IntStream.range(0, 1500).mapToObj(i -> "a" + i).collect(Collectors.joining("\n"));
        String after = IntStream.range(0, 1500).mapToObj(i -> "b" + i).collect(Collectors.joining("\n"));
        var difference = LineDifference.between(before, after);
        assertThat(difference).hasSize(3000);
        assertThat(difference.getFirst().change()).isEqualTo(LineDifference.Change.REMOVED);
        assertThat(difference.getLast().change()).isEqualTo(LineDifference.Change.ADDED);
    }
}

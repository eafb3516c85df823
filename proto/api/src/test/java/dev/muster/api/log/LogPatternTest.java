package dev.muster.api.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogPatternTest {
    @ParameterizedTest
    @CsvSource({
        "payment, PAYMENTS_URL is not set, true",
        "Payment, PAYMENTS_URL is not set, false",
        "Payment, the Payment failed, true",
        "\\S+ failed, the Payment failed, true",
        "pay.*set$, PAYMENTS_URL is not set, true",
        "a\\.b, a.b, true",
        "a\\.b, aXb, false",
        "größe, GRÖSSE und GRÖßE, true",
        "(?-i)error, ERROR, false"
    })
    void findsAsUsersExpect(String pattern, String line, boolean found) {
        assertThat(LogPattern.of(pattern).finds(line + "\n")).isEqualTo(found);
    }

    @Test
    void coloursAreNotInTheWay() {
        LogPattern pattern = LogPattern.of("error: disk");
        assertThat(pattern.finds("\u001b[1;31merror\u001b[0m: disk full\n")).isTrue();
        assertThat(pattern.in("no error: disk full, error: disk"))
                .containsExactly(new LogPattern.Part(3, 14), new LogPattern.Part(21, 32));
        assertThat(LogPattern.of("x*").in("axb")).containsExactly(new LogPattern.Part(1, 2));
    }

    @Test
    void quotedTextIsFoundAsItIs() {
        assertThat(LogPattern.of(LogPattern.quote("f(x) [1.2]*")).finds("f(x) [1.2]*"))
                .isTrue();
        assertThat(LogPattern.of(LogPattern.quote("1.2")).finds("102")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "a(b, missing closing ) at character 2 of the pattern",
        "(a)(b, missing closing ) at character 4 of the pattern",
        "a)b, unexpected ) at character 2 of the pattern",
        "x[a-, missing closing ] at character 2 of the pattern",
        "[**]x**, invalid nested repetition operator at character 7 of the pattern",
        "ok\\, trailing backslash at end of expression at character 3 of the pattern",
        "a(?=b), invalid or unsupported Perl syntax at character 2 of the pattern"
    })
    void aBadPatternIsNamedWithItsPlace(String pattern, String problem) {
        assertThat(LogPattern.problem(pattern)).contains(problem);
        assertThatThrownBy(() -> LogPattern.of(pattern)).hasMessage(problem);
    }

    /** Written out, the first would take gigabytes. */
    @Test
    void patternsThatWouldTakeTooMuchAreRefused() {
        assertThat(LogPattern.problem("((a{1000}){1000}){1000}"))
                .get()
                .asString()
                .contains("too many repetitions");
        assertThat(LogPattern.problem("a".repeat(1001))).get().asString().contains("more than 1000 characters");
        assertThat(LogPattern.problem("[0-9a-f]{64} [0-9]{4}-[0-9]{2}")).isEmpty();
    }
}

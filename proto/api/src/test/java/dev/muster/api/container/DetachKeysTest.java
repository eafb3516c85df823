package dev.muster.api.container;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DetachKeysTest {
    /** Each word is typed in one piece. */
    private static String passed(DetachKeys keys, String... words) {
        var passed = new StringBuilder();
        for (var word : words) {
            passed.append(new String(keys.typed(word.getBytes(US_ASCII), word.length()), US_ASCII));
        }
        return passed.toString();
    }

    @Test
    void forwardsInputBeforeTheKeys() {
        var keys = DetachKeys.of("");
        assertThat(passed(keys, "ls\r", "\u0010", "\u0011rest")).isEqualTo("ls\r");
        assertThat(keys.pressed()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"'a,a,b', aaab, a, true", "'a,a,b', aaac, aaac, false", "'a,b,a,c', ababac, ab, true", "x, yx, y, true"
    })
    void forwardsAPartialMatch(String sequence, String typed, String passed, boolean pressed) {
        for (var words : new String[][] {{typed}, typed.split("")}) {
            var keys = DetachKeys.of(sequence);
            assertThat(passed(keys, words)).isEqualTo(passed);
            assertThat(keys.pressed()).isEqualTo(pressed);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ctrl-", "ctrl-1", "alt-a", "a,,b", "ü"})
    void keysThatThereAreNotAreRefused(String text) {
        assertThatThrownBy(() -> DetachKeys.of(text)).hasMessageContaining("Unknown character");
    }
}

package dev.muster.dockerfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IgnoreFileTest {
    @ParameterizedTest
    @CsvSource({
        "logs, logs/a/b, true",
        "logs, logs2, false",
        "/./a/../logs/, ./logs, true",
        "logs;! logs/keep, logs/keep, false",
        "!logs/keep;logs, logs/keep, true",
        "*.txt, a/b.txt, false",
        "**/*.txt, b.txt, true",
        "a/**/c, a/b/b/c, true",
        "a/**, a/b, true",
        "[a-c]?(, bx(, true",
        "[^a-c], b, false",
        "a\\*, ab, false",
        "a\\*, a*, true",
        "x;#a, #a, false"
    })
    void theLastPatternThatMatchesDecides(String lines, String path, boolean excluded) {
        assertThat(new IgnoreFile(lines.replace(';', '\n')).excludes(path)).isEqualTo(excluded);
    }

    @Test
    void namesAMalformedPattern() {
        assertThatThrownBy(() -> new IgnoreFile("[z-a]")).hasMessageContaining("the pattern [z-a]");
    }
}

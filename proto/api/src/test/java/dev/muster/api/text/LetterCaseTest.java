package dev.muster.api.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LetterCaseTest {

    @ParameterizedTest
    @CsvSource({
        "'', '', ''",
        "web-1, web-1, WEB-1",
        "Straße, straße, STRAßE",
        "İx, ix, İX",
        "ﬀ, ﬀ, ﬀ",
        "ΟΔΟΣ, οδοσ, ΟΔΟΣ",
        "😀𐐀a, 😀𐐨a, 😀𐐀A"
    })
    void eachLetterStaysOneLetter(String text, String lower, String upper) {
        assertThat(LetterCase.lower(text)).isEqualTo(lower);
        assertThat(LetterCase.upper(text)).isEqualTo(upper);
    }
}

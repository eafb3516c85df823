package dev.muster.manager.dashboard.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        96      | the unit is missing: write it as in 96M
        0.5     | the unit is missing: write it as in 0.5M
        4194303 | the unit is missing: write it as in 64M
        much    | expected a size, such as 64M
        """)
    void aRefusalSaysWhatToWrite(String text, String message) {
        assertThatThrownBy(() -> Format.MEMORY.parse().apply(text)).hasMessage(message);
    }

    @ParameterizedTest
    @CsvSource({"0,0", "4194304,4194304", "96M,100663296"})
    void zeroAndEnoughBytesNeedNoUnit(String text, long bytes) {
        assertThat(Format.MEMORY.parse().apply(text)).isEqualTo(bytes);
    }
}

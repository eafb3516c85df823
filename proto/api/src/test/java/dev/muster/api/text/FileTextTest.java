package dev.muster.api.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FileTextTest {

    private static final String TEXT = "a: b\r\nc: d\re: Käse\n😀\n";

    @Test
    void aFileWithoutAMarkIsUtf8() throws IOException {
        assertThat(FileText.decode(TEXT.getBytes(StandardCharsets.UTF_8))).isEqualTo(TEXT);
        assertThat(FileText.decode(new byte[0])).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aMarkNamesTheEncodingAndIsRemoved(Charset encoding) throws IOException {
        byte[] bytes = ("\uFEFF" + TEXT).getBytes(encoding);

        assertThat(FileText.decode(bytes)).isEqualTo(TEXT);
        assertThat(FileText.decode("\uFEFF".getBytes(encoding))).isEmpty();
        assertThat(FileText.isWide(bytes)).isEqualTo(!encoding.equals(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource({"windows-1252, 3", "UTF-16LE, 1", "UTF-16BE, 1", "UTF-32LE, 1"})
    void anotherEncodingIsRefusedWithItsLine(Charset encoding, int line) {
        assertThatThrownBy(() -> FileText.decode(TEXT.getBytes(encoding)))
                .hasMessage("line " + line + " is not UTF-8 text: save the file as UTF-8");
    }

    @Test
    void halfALetterAtTheEndIsRefused() {
        assertThatThrownBy(() -> FileText.decode(new byte[] {(byte) 0xff, (byte) 0xfe, '\n', 0, 'c'}))
                .hasMessage("line 2 is not UTF-16LE text: save the file as UTF-8");
    }
}

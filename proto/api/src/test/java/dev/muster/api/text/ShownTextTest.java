package dev.muster.api.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ShownTextTest {
    @Test
    void controlCharactersBecomeVisible() {
        assertThat(ShownText.line("a\u001b[2Jb\u0007\u009b1m\u007f")).isEqualTo("a\\u001b[2Jb\\u0007\\u009b1m\\u007f");
        assertThat(ShownText.line("no such image\n2026-01-01 ERROR\r\tall is lost"))
                .isEqualTo("no such image\\n2026-01-01 ERROR\\r\\tall is lost");
        assertThat(ShownText.line("user\u202egnp.exe")).isEqualTo("user\\u202egnp.exe");
    }

    @Test
    void linesAndTabsMayStayAndOrdinaryTextIsAsItWas() {
        assertThat(ShownText.lines("a\n\tb\r\u001b")).isEqualTo("a\n\tb\\r\\u001b");
        assertThat(ShownText.line("Grüße, 世界 👋")).isEqualTo("Grüße, 世界 👋");
    }
}

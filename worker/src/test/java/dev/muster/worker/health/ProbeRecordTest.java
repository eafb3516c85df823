package dev.muster.worker.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class ProbeRecordTest {
    private static String inShort(int exitCode, String output) {
        return new ProbeRecord(Instant.EPOCH, Instant.EPOCH, exitCode, output).inShort();
    }

    @Test
    void saysOnOneLineWhatTheProgramSaidLast() {
        assertThat(inShort(1, "  no database\n")).isEqualTo("no database");
        assertThat(inShort(1, "trying\n\u001b[31mno\n")).isEqualTo("trying\\n\\u001b[31mno");
        assertThat(inShort(7, "x".repeat(4000) + "curl: (7) refused"))
                .hasSize(201)
                .startsWith("…x")
                .endsWith("refused");
        assertThat(inShort(3, "\n")).isEqualTo("its health check exited with code 3 and no output");
    }
}

package dev.muster.manager.monitoring.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import org.junit.jupiter.api.Test;

class CauseLineTest {
    @Test
    void aLineBreakInAUsersTextDoesNotBreakTheSentence() {
        assertThat(Cause.of(Explained.of(Code.COMMAND_NOT_EXECUTABLE, "a\nb", "denied"))
                        .text())
                .isEqualTo("the command a\\nb is not executable");
        assertThat(Cause.of(Explained.of(Code.OTHER, "exec a\nb: not found\n")).text())
                .isEqualTo("exec a\\nb: not found");
    }
}

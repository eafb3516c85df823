package dev.muster.manager.dashboard.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Service;
import dev.muster.manager.state.ClusterState;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

/** The errors that tasks store, in an operator's words. */
class ErrorTextsTest {
    @ParameterizedTest
    @CsvFileSource(resources = "/error-texts.txt", delimiter = '|')
    void aKnownErrorBecomesASentence(Cause.Kind kind, String error, String text) {
        Cause cause = ErrorTexts.of(error);
        assertThat(cause.kind()).isEqualTo(kind);
        assertThat(cause.text()).isEqualTo(text);
        assertThat(cause.original()).isEqualTo(error);
    }

    @Test
    void anUnknownErrorStaysAsItIs() {
        String error = "a new error with $1 and \\ in it, " + "x".repeat(100);
        assertThat(ErrorTexts.of(error).text()).isEqualTo(error);
        assertThat(ErrorTexts.of(error).brief()).hasSize(60).endsWith("…");
    }

    @ParameterizedTest
    @CsvSource({"2160h0m0s,2160h", "1h30m0s,1h30m", "10m0s,10m", "1m30s,1m30s", "10s,10s", "program0s,program0s"})
    void aDurationHasNoUnitsThatAreZero(String stored, String shown) {
        assertThat(Words.shortDuration(stored)).isEqualTo(shown);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        promote | volume db is on elm, which is down; oak has a copy from 1 second earlier: muster volume promote db
        restore | volume db is on elm, which is down; there is a backup from 2 hours earlier: muster volume restore db
        move | no suitable node (1 node): volumes db, wal are on elm, which is drained; the volume label
        '' | no suitable node (1 node): volume db is on elm, which is down; the volume label
        '' | volume db is held for the move of db to oak
        """)
    void aTaskThatWaitsForItsVolumeLeadsToWhatHelps(String dialog, String error) {
        assertThat(Fix.of(ClusterState.EMPTY, Service.getDefaultInstance(), Optional.empty(), ErrorTexts.of(error)))
                .map(fix -> fix.address() + "#" + fix.dialog())
                .containsExactly("/volumes/db#" + dialog);
    }
}

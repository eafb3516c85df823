package dev.muster.packaging.training;

import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;

class TrainingTest {

    @Test
    void theTrainingsCommandsAllEndAsTheyShould() {
        assertThatCode(() -> TrainingMain.main(new String[0])).doesNotThrowAnyException();
    }
}

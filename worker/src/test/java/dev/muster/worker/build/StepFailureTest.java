package dev.muster.worker.build;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StepFailureTest {
    private static StepFailure failure(String step, String line) {
        var error =
                "buildah exited with code 7: building at STEP \"" + step + "\": while running runtime: exit status 7";
        return StepFailure.of(error, "FROM x\n" + line + "\n").orElseThrow();
    }

    @Test
    void hasDockersWords() {
        var line = "RUN --mount=type=cache,target=/c echo \"a\"; exit 7";

        assertThat(failure(line, line))
                .hasMessage("The command '/bin/sh -c echo \"a\"; exit 7' returned a non-zero code: 7");
        assertThat(failure("RUN make", "RUN [\"make\"]")).hasMessageStartingWith("The command 'make' ");
        assertThat(StepFailure.of("building at STEP \"COPY a b\": no such file", "COPY a b\n"))
                .isEmpty();
    }
}

package dev.muster.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BootTokenTest {
    @Test
    void lastsAsLongAsTheRunDirectory(@TempDir Path run) {
        assertThat(BootToken.of(run.resolve("first")))
                .isEqualTo(BootToken.of(run.resolve("first")))
                .isNotEqualTo(BootToken.of(run.resolve("second")));
    }
}

package dev.muster.api.image;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchitecturesTest {
    @ParameterizedTest
    @CsvSource({
        "arm64, linux, arm64",
        "AArch64, linux, arm64",
        "arm64/v8, linux, arm64",
        "linux/aarch64/v8, linux, arm64",
        "linux/arm64/v9, linux, arm64/v9",
        "linux/arm/v7, linux, arm/v7",
        "x86_64, linux, amd64",
        "linux/amd64/v1, linux, amd64",
        "windows/amd64, windows, amd64",
        "linux, linux, ''",
        "'', linux, ''"
    })
    void readsAPlatformUnderEachOfItsNames(String text, String os, String architecture) {
        var platform = Architectures.parse(text);
        assertThat(platform.getOs()).isEqualTo(os);
        assertThat(Architectures.canonical(platform.getArchitecture())).isEqualTo(architecture);
    }
}

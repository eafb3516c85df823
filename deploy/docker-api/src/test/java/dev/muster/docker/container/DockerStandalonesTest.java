package dev.muster.docker.container;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DockerStandalonesTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "linux", "arm64", "linux/aarch64", "linux/arm64/v8"})
    void acceptsThePlatformOfTheNode(String platform) {
        assertThatCode(() -> DockerStandalones.checkPlatform(platform, "arm64")).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"linux/amd64", "amd64", "linux/arm/v7", "windows/arm64", "/"})
    void refusesOtherPlatforms(String platform) {
        assertThatThrownBy(() -> DockerStandalones.checkPlatform(platform, "arm64"))
                .hasMessage("this node runs containers for linux/arm64, not for " + platform);
    }
}

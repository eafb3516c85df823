package dev.muster.api.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImageReferenceTest {

    private static final String DIGEST = "sha256:" + "ab".repeat(32);

    @ParameterizedTest
    @CsvSource({
        "nginx, docker.io/library/nginx:latest",
        "nginx:alpine, docker.io/library/nginx:alpine",
        "team/api, docker.io/team/api:latest",
        "docker.io/nginx, docker.io/library/nginx:latest",
        "index.docker.io/library/nginx, docker.io/library/nginx:latest",
        "myregistry.com/api:v2.0, myregistry.com/api:v2.0",
        "localhost/api, localhost/api:latest",
        "localhost:5000/a/b/c:1, localhost:5000/a/b/c:1",
        "127.0.0.1:5000/x, 127.0.0.1:5000/x:latest",
        "Registry/x, Registry/x:latest",
        "a__b/c-d.e_f, docker.io/a__b/c-d.e_f:latest",
    })
    void normalisesAsDockerDoes(String written, String normal) {
        assertThat(ImageReference.parse(written).toString()).isEqualTo(normal);
        assertThat(ImageReference.parse(normal).toString())
                .as("normal form is stable")
                .isEqualTo(normal);
    }

    @Test
    void keepsTheTagBesideTheDigestAndAsksForTheDigest() {
        ImageReference ref = ImageReference.parse("nginx:alpine@" + DIGEST);
        assertThat(ref.toString()).isEqualTo("docker.io/library/nginx:alpine@" + DIGEST);
        assertThat(ref.reference()).isEqualTo(DIGEST);
        assertThat(ImageReference.parse("nginx@" + DIGEST).tag()).isEmpty();
        assertThat(ImageReference.parse("nginx").withDigest(DIGEST).familiar()).isEqualTo("nginx:latest@" + DIGEST);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "Nginx",
                "nginx:",
                "nginx:a b",
                "nginx@sha256:12",
                "a//b",
                "-x",
                "x/",
                "/x",
                "a b",
                "nginx:latest:latest",
                "host:99999999/x/y",
                "eaa1b5d1b1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
            })
    void refusesWhatIsNoReference(String text) {
        assertThatThrownBy(() -> ImageReference.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("is not a valid repository/tag");
    }

    @ParameterizedTest
    @CsvSource({
        "nginx, nginx:latest, docker.io",
        "index.docker.io/library/nginx, nginx:latest, docker.io",
        "docker.io/a/b, a/b:latest, docker.io",
        "docker.io/library/a/b, library/a/b:latest, docker.io",
        "r.com:5000/a:1, r.com:5000/a:1, r.com:5000",
        "localhost/a, localhost/a:latest, localhost",
        "Not an image, Not an image, docker.io"
    })
    void writesWhatPeopleWrite(String image, String familiar, String registry) {
        assertThat(ImageReference.familiar(image)).isEqualTo(familiar);
        assertThat(ImageReference.registryOf(image)).isEqualTo(registry);
    }

    @ParameterizedTest
    @CsvSource({
        "r.com, r.com:443, true",
        "https://r.com/v1/, R.com, true",
        "r.com:5000, r.com, false",
        "https://index.docker.io/v1/, docker.io, true",
        "registry-1.docker.io, docker.io, true",
        "docker.io.example.com, docker.io, false"
    })
    void knowsARegistryHoweverItIsWritten(String one, String other, boolean same) {
        assertThat(RegistryNames.same(one, other)).isEqualTo(same);
    }

    @Test
    void refusesANameOfAnyLength() {
        assertThatThrownBy(() -> ImageReference.parse("a.".repeat(20_000) + "a/b"))
                .hasMessageContaining("the name must have 1 to 255 characters");
    }

    @Test
    void theLongestOfficialNameIsReadBackInFull() {
        var longest = ImageReference.parse("a".repeat(247));
        assertThat(ImageReference.parse(longest.toString())).isEqualTo(longest);
        assertThatThrownBy(() -> ImageReference.parse("a".repeat(248))).hasMessageContaining("1 to 255 characters");
    }
}

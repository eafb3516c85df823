package dev.muster.worker.image.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.containerd.images.Image;
import dev.muster.containerd.types.Descriptor;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageFinderTest {
    private static final String ONE = "sha256:abcd" + "1".repeat(60);
    private static final String TWO = "sha256:abce" + "2".repeat(60);

    private static final List<Image> IMAGES = List.of(
            image("docker.io/library/nginx:latest", ONE),
            image("docker.io/library/nginx@" + ONE, ONE),
            image("r.com/team/app:1", TWO),
            image("docker.io/library/abcd:latest", TWO));

    private static Image image(String name, String digest) {
        return Image.newBuilder()
                .setName(name)
                .setTarget(Descriptor.newBuilder().setDigest(digest))
                .build();
    }

    @ParameterizedTest
    @CsvSource({
        "nginx, 1, docker.io/library/nginx:latest",
        "docker.io/nginx:latest, 1, docker.io/library/nginx:latest",
        "r.com/team/app:1, 2, r.com/team/app:1",
        "abcd, 2, docker.io/library/abcd:latest",
        "abcd1, 1, ''",
        "sha256:abce2, 2, ''",
    })
    void findsByNameThenById(String text, int image, String name) {
        var found = ImageFinder.find(IMAGES, text);
        assertThat(found.digest()).isEqualTo(image == 1 ? ONE : TWO);
        assertThat(found.name().orElse("")).isEqualTo(name);
    }

    @ParameterizedTest
    @CsvSource({
        "nginx:1, No such image: nginx:1",
        "r.com/team/app, No such image: r.com/team/app:latest",
        "abc, No such image: abc:latest",
        "sha256:abc, No such image: sha256:abc",
        "'a b', No such image: a b",
        "sha256:abce3, No such image: sha256:abce3",
    })
    void saysWhatIsNotThere(String text, String message) {
        assertThatThrownBy(() -> ImageFinder.find(IMAGES, text)).hasMessage(message);
    }
}

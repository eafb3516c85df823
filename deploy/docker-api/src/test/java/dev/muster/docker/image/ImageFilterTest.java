package dev.muster.docker.image;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.api.Filter;
import dev.muster.worker.image.local.UserImage;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageFilterTest {
    private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");
    private static final String DIGEST = "sha256:" + "a".repeat(64);

    /** Built an hour ago, with the label a=1. */
    private static UserImage image(String... tags) throws IOException {
        var document = new ObjectMapper()
                .readTree("{\"created\":\"2026-03-01T09:00:00Z\",\"config\":{\"Labels\":{\"a\":\"1\"}}}");
        var digests = List.of("docker.io/library/nginx@" + DIGEST, "r.com/web@" + DIGEST);
        return new UserImage(DIGEST, "type", 1, List.of(tags), digests, document, List.of());
    }

    private static List<Filter> filter(String key, String value) {
        return List.of(Filter.newBuilder().setKey(key).addValues(value).build());
    }

    @ParameterizedTest
    @CsvSource({
        "reference, nginx, true",
        "reference, '*:alpine', true",
        "reference, r.com/*, true",
        "reference, '*', true",
        "reference, r.com, false",
        "reference, nginx:1, false",
        "dangling, false, true",
        "dangling, true, false",
        "label, a=1, true",
        "label, b, false",
        "until, 30m, true",
        "until, 2h, false",
    })
    void takesWhatTheFilterSays(String key, String value, boolean taken) throws IOException {
        var image = image("docker.io/library/nginx:alpine", "r.com/web:1");
        var choice = ImageFilter.listed(filter(key, value), _ -> image, NOW);
        assertThat(choice.test(image)).isEqualTo(taken);
    }

    @Test
    void showsOnlyTheNamesThatAreWanted() throws IOException {
        var image = image("docker.io/library/nginx:alpine", "r.com/web:1");
        var shown = ImageFilter.named(image, filter("reference", "r.com/web"));
        assertThat(shown.tags()).containsExactly("r.com/web:1");
        assertThat(shown.digests()).containsExactly("r.com/web@" + DIGEST);
        assertThat(ImageFilter.named(image, List.of())).isEqualTo(image);
    }

    @Test
    void pruningTakesOnlyImagesWithoutATagUnlessToldOtherwise() throws IOException {
        assertThat(ImageFilter.pruned(List.of(), NOW).test(image("r.com/web:1")))
                .isFalse();
        assertThat(ImageFilter.pruned(List.of(), NOW).test(image())).isTrue();
        assertThat(ImageFilter.pruned(filter("dangling", "false"), NOW).test(image("r.com/web:1")))
                .isTrue();
    }
}

package dev.muster.worker.image.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodePlatformTest {

    private static final String LEVEL_3 =
            "fpu sse2 cx16 lahf_lm popcnt sse4_1 sse4_2 ssse3 abm avx avx2 bmi1 bmi2 f16c fma movbe xsave";

    /** What the node runs of these, the best first. */
    private static List<String> choice(NodePlatform node, String... images) {
        return Arrays.stream(images)
                .map(NodePlatformTest::parse)
                .filter(each -> node.rank(each).isPresent())
                .sorted(Comparator.comparingInt(each -> node.rank(each).getAsInt()))
                .map(ImagePlatform::toString)
                .toList();
    }

    private static ImagePlatform parse(String text) {
        String[] parts = text.split("/", -1);
        return ImagePlatform.of(parts[0], parts[1], parts.length > 2 ? parts[2] : "");
    }

    @Test
    void takesTheVariantNearestToTheProcessorAndNoneAbove() {
        String[] images = {
            "linux/386",
            "linux/amd64/v4",
            "linux/amd64/v3",
            "linux/x86_64",
            "linux/amd64/v2",
            "linux/arm64",
            "windows/amd64"
        };
        assertThat(choice(NodePlatform.of("amd64", Set.of(LEVEL_3.split(" "))), images))
                .containsExactly("linux/amd64/v3", "linux/amd64/v2", "linux/amd64", "linux/386");
        assertThat(choice(NodePlatform.of("amd64", Set.of("sse2", "avx", "avx2")), images))
                .containsExactly("linux/amd64", "linux/386");
    }

    @Test
    void armVariantsHaveSeveralNames() {
        NodePlatform node = NodePlatform.of("arm64", Set.of(NodePlatform.ARM_32));
        assertThat(choice(node, "linux/arm/v6", "linux/armhf", "linux/aarch64/v8", "linux/arm64/v9", "linux/amd64"))
                .containsExactly("linux/arm64", "linux/arm/v7", "linux/arm/v6");
        assertThat(choice(node, "linux/arm64/8", "/arm64")).containsExactly("linux/arm64", "linux/arm64");
        assertThat(node).hasToString("linux/arm64");
        assertThat(choice(NodePlatform.of("arm64", Set.of()), "linux/arm/v7", "linux/arm64"))
                .as("without 32-bit programs")
                .containsExactly("linux/arm64");
    }

    @Test
    void anImageThatNamesNoProcessorIsTheLastChoice() {
        assertThat(choice(NodePlatform.of("amd64", Set.of()), "/", "linux/386")).containsExactly("linux/386", "linux/");
    }
}

package dev.muster.node.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.GenericResource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GenericResourcesTest {
    private static GenericResource gpu(String name) {
        return GenericResource.newBuilder().setKind("NVIDIA-GPU").setNamed(name).build();
    }

    @Test
    void readsNumbersAndNames() {
        assertThat(GenericResources.parse(List.of("NVIDIA-GPU=UUID-1,UUID-2", "ssd=3", "NVIDIA-GPU=UUID-3")))
                .containsExactly(
                        GenericResource.newBuilder()
                                .setKind("ssd")
                                .setDiscrete(3)
                                .build(),
                        gpu("UUID-1"),
                        gpu("UUID-2"),
                        gpu("UUID-3"));
        assertThat(GenericResources.parse(List.of())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        gpu            | expected KIND=NUMBER
        =3             | expected KIND=NUMBER
        a b=3          | expected KIND=NUMBER
        gpu=           | expected KIND=NUMBER
        gpu=0          | above zero
        gpu=1 gpu=2    | one number
        gpu=a,,b       | not empty
        gpu=a gpu=a    | unique
        gpu=a gpu=2    | either a number or names
        """)
    void refusesWhatIsNoResource(String options, String why) {
        var words = options.startsWith("a b") ? List.of(options) : List.of(options.split(" "));
        assertThatThrownBy(() -> GenericResources.parse(words))
                .hasMessageStartingWith("invalid --generic-resource '" + words.getLast() + "': ")
                .hasMessageContaining(why);
    }
}

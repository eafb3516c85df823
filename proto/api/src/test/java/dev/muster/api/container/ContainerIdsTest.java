package dev.muster.api.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ContainerIdsTest {
    /** One of 281 random ids would give such a hostname. */
    @Test
    void noDefaultHostnameHasOnlyDigits() {
        var random = new SplittableRandom(1);
        var hostnames = Stream.generate(() -> ContainerIds.newTaskId("alone-", random))
                .limit(10_000)
                .map(id -> ContainerIds.shortId(ContainerIds.of(id)));

        assertThat(hostnames).noneMatch(name -> name.matches("[0-9]+"));
    }

    @Test
    void aTaskHasTheContainerIdThatReleasedVersionsGaveIt() {
        assertThat(ContainerIds.of("t1")).isEqualTo("e6a96e8f82b104eb5c63787bad17d973e92e1f38a8caccbe3e4bfde78c03fdfe");
    }
}

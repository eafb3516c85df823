package dev.muster.api.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Names;
import java.util.HashSet;
import java.util.Random;
import org.junit.jupiter.api.Test;

class GeneratedNamesTest {

    @Test
    void findsFreeNamesThatServicesMayHaveHoweverManyAreTaken() {
        var random = new Random(7);
        var taken = new HashSet<String>();
        for (var i = 0; i < 10_000; i++) {
            var name = GeneratedNames.free(taken::contains, random);
            assertThat(taken.add(name)).as(name).isTrue();
            assertThat(Names.problemOfService(name)).as(name).isEmpty();
        }
        assertThat(taken).anyMatch(name -> name.matches("[a-z]+_[a-z]+")).anyMatch(name -> name.endsWith("2"));
    }
}

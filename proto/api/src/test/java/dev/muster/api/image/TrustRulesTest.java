package dev.muster.api.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.TrustRule;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrustRulesTest {
    private static Optional<String> matching(String image, String... patterns) {
        var rules = Stream.of(patterns)
                .map(text -> TrustRule.newBuilder()
                        .setPattern(TrustRules.pattern(text))
                        .build())
                .toList();
        return TrustRules.matching(rules, image).map(TrustRule::getPattern);
    }

    @ParameterizedTest
    @CsvSource({
        "nginx, registry-1.docker.io/nginx:1, docker.io/library/nginx",
        "shop/*, Index.Docker.io/shop/web, docker.io/shop/*",
        "docker.io/*, nginx, docker.io/*",
        "https://R.example:443/shop/*, r.EXAMPLE:0443/shop/a/b, r.example/shop/*",
        "localhost:5000/*, localhost:05000/a, localhost:5000/*",
        "*, sha256:abcd, *"
    })
    void otherSpellingsMatch(String pattern, String image, String canonical) {
        assertThat(matching(image, pattern)).contains(canonical);
    }

    @ParameterizedTest
    @ValueSource(strings = {"r.example/shopping/web", "r.example/shop", "r.example:5000/shop/web", "nginx-plus"})
    void similarNamesDoNotMatch(String image) {
        assertThat(matching(image, "r.example/shop/*", "nginx")).isEmpty();
    }

    @Test
    void theMostSpecificRuleCounts() {
        assertThat(matching("r.example/a/b", "*", "r.example/a/b", "r.example/a/*"))
                .contains("r.example/a/b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "/*",
                "r.example",
                "r.example:5000",
                "r.example/a:1",
                "r.example/a*",
                "*.example/a",
                "r.example/a/"
            })
    void refusesAPatternThatWouldNotMatchWhatItSeemsTo(String pattern) {
        assertThatThrownBy(() -> TrustRules.pattern(pattern)).hasMessageStartingWith("a pattern is");
    }
}

package dev.muster.api.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ContainerSpec;
import dev.muster.api.NetworkAttachmentConfig;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NameRulesTest {

    private static List<String> problems(String name) {
        var spec = ContainerSpec.newBuilder().setHostname(name).addHosts("10.0.0.1 " + name);
        spec.getDnsBuilder().addSearch(name);
        return NameRules.problems(
                spec.build(),
                List.of(NetworkAttachmentConfig.newBuilder().addAliases(name).build()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "shop_DB-1", "mail.example.com.", "1", "10.0.0.1", "-db", "köln"})
    void acceptsWhatResolves(String name) {
        assertThat(problems(name)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bad host!", "a#b", "a\nnameserver", "a/b", "a:80", "*.example.com", "a..b", ".a", "${X}"})
    void refusesOtherNamesInEachPlace(String name) {
        assertThat(problems(name))
                .hasSize(4)
                .allMatch(problem -> problem.lines().count() == 1);
    }

    @Test
    void anAliasWithAPlaceholderPointsToTheHostname() {
        assertThat(problems("db-{{.Task.Slot}}"))
                .filteredOn(problem -> problem.contains("network alias"))
                .singleElement()
                .asString()
                .endsWith("put them into hostname");
    }

    @Test
    void aLineOfAFileMayHaveSeveralWordsButNoSecondLine() {
        var spec = ContainerSpec.newBuilder().addHosts("::1 a b");
        spec.getDnsBuilder().addSearch(".").addSearch("a b").addOptions("ndots:2 no-tld-query");
        assertThat(NameRules.problems(spec.build(), List.of())).isEmpty();
        assertThat(NameRules.problems(spec.getDnsBuilder().addOptions("a\nb").build()))
                .hasSize(1);
        assertThat(NameRules.problem("hostname", "a b")).isPresent();
    }
}

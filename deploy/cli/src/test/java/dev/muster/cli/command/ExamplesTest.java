package dev.muster.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cli.Muster;
import dev.muster.cli.flag.FlagParser;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ExamplesTest {

    static Stream<String> all() {
        return Examples.all();
    }

    @ParameterizedTest
    @MethodSource("all")
    void anExampleIsACommandLineThatIsUnderstood(String line) {
        List<String> words = List.of(line.split(" ", -1));
        var tree = Muster.commands();
        var branch = tree.groups().get(words.get(1));
        int name = branch == null ? 1 : 2;
        Command command = branch == null
                ? tree.commands().get(words.get(1)).get()
                : branch.group().get().find(words.get(2)).orElseThrow();

        var arguments =
                FlagParser.parse(command.flags().get(), command.interspersed(), words.subList(name + 1, words.size()));

        assertThat(arguments.rest()).hasSizeBetween(command.minOperands(), command.maxOperands());
        assertThat(Examples.of(String.join(" ", words.subList(0, name + 1)))).contains(line);
    }
}

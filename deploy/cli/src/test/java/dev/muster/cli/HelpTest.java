package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cli.command.Command;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a new user finds the commands. */
class HelpTest {
    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @Test
    void helpStartsWithAFewCommandsAndHasAllOthersInSections() {
        var tree = Muster.commands();
        String help = daemon.run("--help").out();
        var parts = List.of(help.split("\n\n", -1));
        assertThat(parts.get(2).lines()).hasSize(7).startsWith("Start here:");
        assertThat(tree.groups().keySet()).allMatch(name -> help.contains("\n  " + name + "  "));

        String shortForms = parts.stream()
                .filter(part -> part.startsWith("Short forms"))
                .findFirst()
                .orElseThrow();
        var names =
                List.of(shortForms.substring(shortForms.indexOf('\n')).strip().split(",\\s+", -1));
        assertThat(tree.commands().keySet())
                .allMatch(name -> names.contains(name) != help.contains("\n  " + name + "  "));
        var longForms = Stream.of("container", "image")
                .flatMap(group -> tree.groups().get(group).group().get().commands().stream())
                .map(Command::summary)
                .toList();
        assertThat(names)
                .allMatch(name ->
                        longForms.contains(tree.commands().get(name).get().summary()));
    }

    @ParameterizedTest
    @CsvSource({
        "deploy, muster stack deploy",
        "backup restore data, muster volume restore",
        "route add a.test, muster service update --route"
    })
    void aGuessedCommandNamesTheRealOne(String guess, String real) {
        assertThat(daemon.run(guess).err()).contains("\nUse: " + real);
    }
}

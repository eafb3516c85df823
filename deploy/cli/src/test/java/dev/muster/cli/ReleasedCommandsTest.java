package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cli.command.CommandTree;
import dev.muster.cli.flag.Flags;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * All commands and flags of released versions must stay, because users' scripts call them. Each line of the list has a
 * command and one of its flags.
 */
class ReleasedCommandsTest {

    private static final CommandTree TREE = Muster.commands();

    /** The lists were made from the help texts, which mention these options of {@code musterd}. */
    private static final String OF_THE_DAEMON = "(container )?(create|run)\t--(userns-remap|allow-privileged)";

    @ParameterizedTest
    @ValueSource(strings = {"834ba21", "eeb9e9d5", "72c0b80b", "a46890f5", "d9b01b85"})
    void everyCommandAndFlagIsStillThere(String version) throws IOException {
        try (var released = ReleasedCommandsTest.class.getResourceAsStream("/released/" + version + ".tsv")) {
            var lines = new String(released.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.matches(OF_THE_DAEMON))
                    .toList();
            assertThat(lines).hasSizeGreaterThan(400).allMatch(ReleasedCommandsTest::isThere);
        }
    }

    private static boolean isThere(String line) {
        String[] parts = line.split("\t", -1);
        return flags(parts[0])
                .filter(flags -> parts[1].isEmpty() || has(flags, parts[1]))
                .isPresent();
    }

    /** The flags of an executable command; a command group has none. */
    private static Optional<Flags> flags(String path) {
        String[] words = path.split(" ", -1);
        if (path.equals(".")) {
            return Optional.of(CommandTree.globalFlags());
        }
        if (TREE.commands().containsKey(words[0])) {
            return Optional.of(TREE.commands().get(words[0]).get())
                    .map(command -> command.flags().get());
        }
        var group = Optional.ofNullable(TREE.groups().get(words[0]))
                .map(branch -> branch.group().get());
        return words.length == 1
                ? group.map(_ -> Flags.none())
                : group.flatMap(found -> found.commands().stream()
                                .filter(command -> command.isCalled(words[1]))
                                .findFirst())
                        .map(command -> command.flags().get());
    }

    private static boolean has(Flags flags, String word) {
        if (word.equals("--help") || word.equals("-h")) {
            return true;
        }
        return flags.all().stream()
                .anyMatch(flag ->
                        flag.supported() && (word.equals("--" + flag.name()) || word.equals("-" + flag.shorthand())));
    }
}

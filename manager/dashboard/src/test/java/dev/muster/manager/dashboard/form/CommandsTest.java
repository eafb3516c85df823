package dev.muster.manager.dashboard.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.ServiceSpec;
import dev.muster.stack.grammar.ShellWords;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandsTest {
    @ParameterizedTest
    @CsvSource(delimiterString = "::", quoteCharacter = '^', textBlock = """
        echo done && date > /tmp/x :: &&
        date>/tmp/x                :: >
        dump | gzip                :: |
        sh -c 'a'; b               :: ;
        echo 'a\\' > b             :: >
        echo $HOME                 :: $HOME
        echo "it's $(date)"        :: $(
        echo `date`                :: `
        rm -f /logs/*.gz           :: *
        backup # nightly           :: #
        """)
    void refusesWhatNeedsAShellAndAcceptsItInOne(String line, String syntax) {
        assertThatThrownBy(() -> Commands.words(line)).hasMessageStartingWith("the " + syntax + " needs a shell");

        var inShell = List.of("sh", "-c", line);
        assertThat(Commands.words(ShellWords.join(inShell))).isEqualTo(inShell);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nginx -g \"daemon off;\"",
                "sh -ec \"echo $HOME > /x\"",
                "find / -name '*.gz' -exec rm {} \\;",
                "serve --origin=* http://a/b?c=d#e [::]:80 {{.Task.Slot}} 5$",
                "echo \"a \\\" \\$b\""
            })
    void acceptsWhatMeansTheSameWithoutAShell(String line) {
        assertThat(Commands.words(line)).isEqualTo(ShellWords.split(line));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "args",
                "entrypoint",
                "health-cmd",
                "pre_start.new1.command",
                "post_start.new1.command",
                "pre_stop.new1.command"
            })
    void appliesToEveryFieldWithoutAShell(String field) {
        var spec = ServiceSpec.newBuilder();
        spec.getTaskBuilder().getContainerBuilder().getHealthcheckBuilder().addAllTest(List.of("CMD", "true"));

        var read = new ServiceForm(Optional.of(spec.build()), id -> id).read(Map.of(field, "a && b"));

        assertThat(read.mistakes().get(field)).startsWith("the && needs a shell");
    }
}

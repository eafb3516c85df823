package dev.muster.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Durations;
import dev.muster.api.HookSpec;
import dev.muster.api.service.Hooks;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HooksTest {
    private static final String STEP = "[{command: 'migrate \"a b\"', image: tool, user: root, working_dir: /app,"
            + " environment: [A=1, B], privileged: true, per_replica: true, x-timeout: 90s}]";

    @ParameterizedTest
    @ValueSource(strings = {"", "x-"})
    void bothSpellingsGiveTheSameStepsAlsoAfterStackConfig(String prefix) {
        var stack = Stacks.service(
                        "%1$spre_start: %2$s, %1$spost_start: [{command: a}, {command: [b]}], %1$spre_stop: [{command: c}]"
                                .formatted(prefix, STEP))
                .with("B", "2");
        var expected = HookSpec.newBuilder();
        expected.addPreStartBuilder()
                .addCommand("migrate")
                .addCommand("a b")
                .setImage("tool")
                .setUser("root")
                .setDir("/app")
                .addEnv("A=1")
                .addEnv("B=2")
                .setPrivileged(true)
                .setPerReplica(true)
                .setTimeout(Durations.of(Duration.ofSeconds(90)));
        expected.addPostStartBuilder().addCommand("a");
        expected.addPostStartBuilder().addCommand("b");
        expected.addPreStopBuilder().addCommand("c");
        assertThat(Hooks.of(stack.web())).isEqualTo(expected.build());
        assertThat(stack.config()).contains(" " + prefix + "pre_start:");
        assertThat(Stacks.of(stack.config()).web()).isEqualTo(stack.web());
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
        pre_start: [{user: root}]                            => pre_start: it needs a command
        pre_start: [{command: a}, {command: b, x-timeout: 0s}] => pre_start step 2: its timeout must be between
        pre_start: [{image: A B}]                            => is not a valid image name
        post_start: [{command: a, privileged: true}]         => cannot be privileged unless its container is
        pre_stop: [{command: a, working_dir: app}]           => absolute
        pre_stop: [{command: a}], x-pre_stop: [{command: b}] => has both pre_stop and x-pre_stop
        """)
    void refusesAStepThatCannotRun(String line, String problem) {
        assertThat(Stacks.service(line).rendered(true).refused().toString()).contains(problem);
    }

    @Test
    void aHookThatIsSpelledLikeItsFlagGetsAWarning() {
        assertThat(Stacks.service("x-pre-start: [{command: a}]").parsed().warnings())
                .containsExactly("x-pre-start has no effect here: the hook is named x-pre_start");
    }

    @Test
    void strictSwarmSkipsTheExtensionWithAWarning() {
        var stack = Stacks.service("x-pre_start: [anything]").strict();
        assertThat(stack.web().getTask().getContainer().hasHooks()).isFalse();
        assertThat(stack.parsed().warnings()).containsExactly("Ignoring unsupported options: x-pre_start\n");
    }

    @Test
    void refusesKeysThatAStepDoesNotHave() {
        assertThat(Stacks.service("x-pre_start: [{comand: a}], post_start: [{command: a, per_replica: true}]")
                        .problems())
                .contains("comand is not allowed", "per_replica is not allowed");
    }
}

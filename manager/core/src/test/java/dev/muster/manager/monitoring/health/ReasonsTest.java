package dev.muster.manager.monitoring.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.RestartPolicy;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Decisions follow the reason, and never the text. */
class ReasonsTest {
    @Test
    void anErrorWithoutAReasonIsNotGuessed() {
        var text = "task: non-zero exit (1)";
        assertThat(Explained.of(TaskStatus.newBuilder().setErr(text).build()))
                .isEqualTo(Explained.of(Code.OTHER, text));
    }

    /** The other wordings are those of quite different errors, so any reading of the text would show. */
    @ParameterizedTest
    @EnumSource(
            names = {"EXITED", "UNHEALTHY", "IMAGE_NOT_FOUND", "LOGIN_REFUSED", "MOUNT_FAILED", "DISK_FULL", "OTHER"})
    void rewordingAnErrorOfAWorkerChangesNoDecision(Code code) {
        var decisions = Stream.of(
                        "something else",
                        "waits for db, which has failed",
                        "task: non-zero exit (137): out of memory",
                        "nothing listens on port 80")
                .map(text -> decisions(Explained.of(code, "a:1", text)))
                .toList();
        assertThat(decisions.getFirst()).contains(code.name(), "FAILING");
        assertThat(decisions).containsOnly(decisions.getFirst());
    }

    private static String decisions(Explained error) {
        var cluster = new Simulation(1);
        cluster.nodes(2);
        var spec = Specs.replicated("web", 1);
        spec.getTaskBuilder().setRestart(Specs.restart(RestartPolicy.Condition.ANY, Duration.ofMinutes(1), 0));
        cluster.create(spec);
        cluster.run(Duration.ofSeconds(10));
        var task = cluster.tasks("web").getFirst().toBuilder();
        error.into(task.getStatusBuilder()).setState(TaskState.TASK_FAILED);
        cluster.replace(task.build());
        cluster.run(Duration.ofSeconds(10));
        var problems = Health.NONE.next(cluster.state(), UsageView.NOTHING, cluster.now()).problems().stream()
                .map(problem -> problem.toBuilder().clearWhy().build())
                .toList();
        var tasks = cluster.tasks("web").stream()
                .map(one -> one.toBuilder()
                        .setStatus(one.getStatus().toBuilder().clearErr())
                        .build())
                .toList();
        return problems + "\n" + tasks;
    }

    @ParameterizedTest
    @CsvSource({"2160h0m0s,2160h", "1h30m0s,1h30m", "10m0s,10m", "1m30s,1m30s", "10s,10s", "program0s,program0s"})
    void aDurationHasNoUnitsThatAreZero(String stored, String shown) {
        assertThat(Words.shortDuration(stored)).isEqualTo(shown);
    }
}

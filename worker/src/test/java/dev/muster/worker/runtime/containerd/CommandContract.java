package dev.muster.worker.runtime.containerd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Reason;
import dev.muster.worker.runtime.ContainerMount;
import dev.muster.worker.runtime.ContainerRuntime;
import dev.muster.worker.runtime.ContainerRuntimeContract;
import dev.muster.worker.runtime.ContainerSummary;
import dev.muster.worker.runtime.ExecCommand;
import dev.muster.worker.runtime.ExecPlan;
import dev.muster.worker.runtime.ExecResult;
import dev.muster.worker.runtime.RunningCommand;
import dev.muster.worker.runtime.RuntimeFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a command in a container does with its streams, on real containers. */
interface CommandContract {
    ContainerRuntime runtime();

    /** As another process has it. */
    ContainerRuntime reopened();

    /** The id of a container that runs. */
    String started(ContainerSpec spec, ContainerMount... mounts);

    /** What a script says inside it. */
    String output(String id, String script) throws InterruptedException;

    private static ExecCommand shell(String script, Optional<ExecCommand.Screen> terminal) {
        return new ExecCommand(
                List.of("sh", "-c", script),
                List.of("GREETING=hi"),
                Optional.of("1000:1000"),
                List.of(),
                Optional.of("/tmp"),
                terminal);
    }

    @Test
    default void givesACommandATerminalThatCanBeResized() throws IOException, InterruptedException {
        String id = started(ContainerSpec.getDefaultInstance());
        var screen = new ExecCommand.Screen(33, 99);
        // crun sets the size while the command is already starting.
        String script = "until stty size 2>/dev/null | grep -q 33; do sleep 0.01; done;"
                + " stty size; echo $TERM $GREETING $PWD $(id -u); read x; stty size; echo got $x; exit 7";
        try (RunningCommand command = runtime().begin(id, shell(script, Optional.of(screen)), true)) {
            String first = "33 99\r\nxterm hi /tmp 1000\r\n";
            assertThat(command.output().readNBytes(first.length())).asString().isEqualTo(first);
            command.resize(new ExecCommand.Screen(44, 111));
            command.input().write("it\n".getBytes(StandardCharsets.UTF_8));
            assertThat(command.output().readAllBytes()).asString().isEqualTo("it\r\n44 111\r\ngot it\r\n");
            assertThat(command.await(ContainerRuntimeContract.TIMEOUT)).contains(7);
        }
    }

    @Test
    default void aUserThatTheImageDoesNotKnowHasTheRootAsItsHome() throws InterruptedException {
        String id = started(ContainerSpec.newBuilder().setUser("1234").build());
        assertThat(output(id, "echo $HOME; tr '\\0' '\\n' </proc/1/environ | grep HOME"))
                .isEqualTo("/\nHOME=/");
        var asApp = new ExecPlan(shell("echo $HOME", Optional.empty()), ContainerRuntimeContract.TIMEOUT, 100);
        assertThat(runtime().exec(id, asApp)).isEqualTo(new ExecResult.Ended(0, "/home/app\n"));
    }

    @Test
    default void namesACommandThatIsNotExecutable() {
        assertThatThrownBy(() -> started(
                        ContainerSpec.newBuilder().addCommand("/etc/passwd").build()))
                .isInstanceOfSatisfying(
                        RuntimeFailure.class,
                        failure -> assertThat(failure.reason().getCode()).isEqualTo(Reason.Code.COMMAND_NOT_EXECUTABLE))
                .hasMessageContaining("exec: \"/etc/passwd\": permission denied");
    }

    @Test
    default void killsWhatACommandHasStartedToo() throws IOException, InterruptedException {
        String id = started(ContainerSpec.getDefaultInstance());
        try (RunningCommand command =
                runtime().begin(id, ExecCommand.of("sh", "-c", "sleep 54321 & sleep 54322 & echo ready; wait"), true)) {
            assertThat(command.output().readNBytes(6)).asString().isEqualTo("ready\n");
            assertThat(output(id, "ps | grep 'sleep 5432' | grep -vc 'sh -c\\|grep'"))
                    .isEqualTo("2");
        }
        assertThat(output(id, "ps | grep 'sleep 5432' | grep -vc 'sh -c\\|grep'"))
                .isEqualTo("0");
    }

    @Test
    default void losesNothingOfWhatACommandSaysToASlowReader() throws Exception {
        String id = started(ContainerSpec.getDefaultInstance());
        try (RunningCommand command = runtime()
                        .begin(
                                id,
                                ExecCommand.of("sh", "-c", "echo oops >&2; head -c 300000 /dev/zero; sleep 65432 &"),
                                false);
                var waiting = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Optional<Integer>> exit = waiting.submit(() -> command.await(ContainerRuntimeContract.TIMEOUT));
            // While nobody reads the output yet, the command has ended or waits for that.
            assertThat(command.errors().readNBytes(5)).asString().isEqualTo("oops\n");
            Future<byte[]> errors = waiting.submit(() -> command.errors().readAllBytes());
            assertThat(command.output().readAllBytes()).hasSize(300_000);
            assertThat(errors.get()).isEmpty();
            assertThat(exit.get()).contains(0);
        }
    }

    @Test
    default void aCommandThatNeverReadsHoldsNobodyUp() throws IOException, InterruptedException {
        String id = started(ContainerSpec.getDefaultInstance());
        Thread writer;
        try (RunningCommand command = runtime().begin(id, ExecCommand.of("sleep", "1000"), true)) {
            writer = Thread.ofPlatform().daemon().start(() -> {
                try {
                    command.input().write(new byte[1 << 20]);
                } catch (IOException e) {
                    assertThat(e).hasMessageContaining("pipe");
                }
            });
            assertThat(writer.join(Duration.ofMillis(300))).isFalse();
        }
        assertThat(writer.join(ContainerRuntimeContract.TIMEOUT)).isTrue();
    }

    @Test
    default void aFreezeEndsWithItsProcessAndAPauseDoesNot() throws InterruptedException {
        String frozen = started(ContainerSpec.getDefaultInstance());
        String paused = started(ContainerSpec.getDefaultInstance());
        try (var ending = reopened()) {
            ending.freeze(paused);
            ending.resume(paused);
            ending.pause(paused);
            ending.freeze(frozen);
        }
        Awaitility.await()
                .atMost(ContainerRuntimeContract.TIMEOUT)
                .until(() -> runtime().find(frozen).orElseThrow().phase() == ContainerSummary.Phase.RUNNING);
        assertThat(output(frozen, "sleep 1; echo ran")).isEqualTo("ran");
        assertThat(runtime().find(paused).orElseThrow().phase()).isEqualTo(ContainerSummary.Phase.PAUSED);
        runtime().resume(paused);
    }

    @Test
    @Tag("group.containers")
    default void aFreezeEndsWhileItsProcessHangs() {
        String id = started(ContainerSpec.getDefaultInstance());
        try (var hanging = reopened()) {
            hanging.freeze(id);
            assertThat(runtime().find(id).orElseThrow().phase()).isEqualTo(ContainerSummary.Phase.PAUSED);
            Awaitility.await()
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> runtime().find(id).orElseThrow().phase() == ContainerSummary.Phase.RUNNING);
        }
    }

    @Test
    default void commandsThatMeetAFreezeWaitForItsEnd() throws InterruptedException, ExecutionException {
        String id = started(ContainerSpec.getDefaultInstance());
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var commands = threads.submit(() -> {
                for (int count = 0; count < 10; count++) {
                    assertThat(output(id, "echo ran")).contains("ran");
                }
                return null;
            });
            while (!commands.isDone()) {
                runtime().freeze(id);
                assertThat(runtime().find(id).orElseThrow().phase()).isEqualTo(ContainerSummary.Phase.PAUSED);
                runtime().resume(id);
                assertThat(runtime().find(id).orElseThrow().phase()).isEqualTo(ContainerSummary.Phase.RUNNING);
            }
            commands.get();
        }
    }
}

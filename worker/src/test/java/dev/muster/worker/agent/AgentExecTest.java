package dev.muster.worker.agent;

import static dev.muster.worker.agent.AgentLab.awaitSession;
import static dev.muster.worker.agent.AgentLab.runWeb;
import static dev.muster.worker.task.TaskLab.await;
import static dev.muster.worker.task.TaskLab.id;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.CallAnnouncement;
import dev.muster.api.CallFrame;
import dev.muster.api.CallStart;
import dev.muster.api.Durations;
import dev.muster.api.ExecEnd;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.TerminalSize;
import dev.muster.api.channel.CallFrames;
import dev.muster.rpc.Conversation;
import dev.muster.worker.runtime.ExecCommand;
import dev.muster.worker.runtime.FakeCommand;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Exec commands that a manager sends to a node, from the announcement to their end. */
@Timeout(120)
@Tag("kernel")
class AgentExecTest {
    @TempDir
    Path directory;

    private StreamObserver<CallAnnouncement> announcements;

    @AutoClose
    private AgentLab node;

    private FakeManager manager;

    @BeforeEach
    void runATask() throws Exception {
        node = new AgentLab(directory);
        node.lab.runtime.limitCommandWaits(Duration.ofMillis(50));
        manager = node.manager();
        node.connect(manager.address());
        announcements = manager.listeners.take();
        awaitSession(manager);
        runWeb(manager, 1);
    }

    private void announce(boolean cancel) {

        announcements.onNext(
                CallAnnouncement.newBuilder().setId("e1").setCancel(cancel).build());
    }

    private Conversation<ExecInput, ExecOutput> order(ExecOrder.Builder order) throws Exception {
        announce(false);

        var frames = manager.accepted.take();
        assertThat(frames.next().map(CallFrame::getId)).contains("e1");
        var start = CallStart.newBuilder()
                .setCall("Exec")
                .setRequest(order.setTask(id(1)).build().toByteString());
        frames.send(CallFrame.newBuilder().setStart(start).build());
        return CallFrames.typed(frames, ExecOutput.parser());
    }

    private static ExecOrder.Builder command(String... words) {
        return ExecOrder.newBuilder().addAllCommand(List.of(words));
    }

    /** The next output that is not empty. */
    private static ExecOutput next(Conversation<ExecInput, ExecOutput> conversation) throws IOException {
        var output = conversation.next().orElseThrow();
        while (output.getOutputCase() == ExecOutput.OutputCase.OUTPUT_NOT_SET) {
            output = conversation.next().orElseThrow();
        }
        return output;
    }

    private FakeCommand startedCommand() {
        await("the command", () -> !node.lab.runtime.startedCommands().isEmpty());
        return node.lab.runtime.startedCommands().getFirst();
    }

    @Test
    void aCommandIsAnsweredAndSaysHowItEnded() throws Exception {
        var conversation = order(command("cat")
                .setInput(true)
                .setUser("app")
                .setDirectory("/srv")
                .addEnv("A=1")
                .setTerminal(true)
                .setSize(TerminalSize.newBuilder().setRows(3).setColumns(4)));
        assertThat(next(conversation).getStarted().getTaskId()).isEqualTo(id(1));
        assertThat(startedCommand().command.toString())
                .isEqualTo("ExecCommand[args=[cat], environment=[A=1], user=Optional[app], groups=[],"
                        + " directory=Optional[/srv], terminal=Optional[Screen[rows=3, columns=4]]]");

        var text = ByteString.copyFromUtf8("hello");
        conversation.send(ExecInput.newBuilder().setData(text).build());
        assertThat(next(conversation).getStdout()).isEqualTo(text);
        conversation.send(ExecInput.newBuilder()
                .setSize(TerminalSize.newBuilder().setRows(5).setColumns(6))
                .build());
        conversation.send(ExecInput.newBuilder().setEndOfData(true).build());

        assertThat(next(conversation).getEnd()).isEqualTo(ExecEnd.getDefaultInstance());
        assertThat(conversation.next()).isEmpty();
        assertThat(startedCommand().screen.get()).isEqualTo(new ExecCommand.Screen(5, 6));
    }

    @Test
    void aCommandThatCannotRunEndsWithAShellsExitCode() throws Exception {
        var end = next(order(command("no-such-command"))).getEnd();
        assertThat(end.getExitCode()).isEqualTo(127);
        assertThat(end.getError()).contains("not found in $PATH");
    }

    @Test
    void aCommandEndsWhenNobodyFollowsIt() throws Exception {
        order(command("sleep", "1000"));
        var command = startedCommand();
        announce(true);
        assertThat(command.exit.get()).isEqualTo(137);
    }

    @Test
    void aCommandEndsWithTheSession() throws Exception {
        order(command("sleep", "1000"));
        var command = startedCommand();
        manager.dropSession();
        assertThat(command.exit.get()).isEqualTo(137);
    }

    @Test
    void aCommandEndsWhenThereIsNoInputForAsLongAsAsked() throws Exception {
        var conversation = order(command("sleep", "1000").setInput(true).setIdle(Durations.of(Duration.ofMillis(1))));
        next(conversation);
        assertThat(next(conversation).getEnd().getError()).startsWith("ended: no input for");
        assertThat(startedCommand().exit.get()).isEqualTo(137);
    }
}

package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.muster.api.ExecEnd;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.call.ControlCalls;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ExecTest {

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    /** What a daemon sends once it has taken the connection over. */
    private void says(MessageLite... messages) {
        var answer = new ByteArrayOutputStream();
        answer.writeBytes("HTTP/1.1 101 UPGRADED\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\n"
                .getBytes(StandardCharsets.US_ASCII));
        for (var message : messages) {
            byte[] payload = message.toByteArray();
            answer.write(0);
            answer.writeBytes(ByteBuffer.allocate(4).putInt(payload.length).array());
            answer.writeBytes(payload);
        }
        daemon.raw(ControlCalls.exec(), _ -> answer.toByteArray());
    }

    private static ExecOutput end(int code, String error) {
        return ExecOutput.newBuilder()
                .setEnd(ExecEnd.newBuilder().setExitCode(code).setError(error))
                .build();
    }

    private ExecOrder order() {
        return daemon.request(ControlCalls.exec()).read(ExecInput.parser()).getOrder();
    }

    @Test
    void printsWhatTheCommandSaysAndEndsWithItsCode() {
        says(
                ExecOutput.newBuilder()
                        .setStdout(ByteString.copyFromUtf8("one\n"))
                        .build(),
                ExecOutput.getDefaultInstance(),
                ExecOutput.newBuilder()
                        .setStderr(ByteString.copyFromUtf8("oops\n"))
                        .build(),
                end(5, ""));
        assertThat(daemon.run("exec -u app -w /srv -e A=1 web.2 ls -l /")).isEqualTo(new Run(5, "one\n", "oops\n"));
        assertThat(order())
                .isEqualTo(ExecOrder.newBuilder()
                        .setTask("web.2")
                        .addCommand("ls")
                        .addCommand("-l")
                        .addCommand("/")
                        .addEnv("A=1")
                        .setUser("app")
                        .setDirectory("/srv")
                        .build());
    }

    @Test
    void saysWhyACommandDidNotRun() {
        says(end(127, "`nosuch` not found in $PATH"));
        assertThat(daemon.run("exec web nosuch")).isEqualTo(new Run(127, "", "`nosuch` not found in $PATH\n"));
    }

    @Test
    void aRefusalIsOneOfTheDaemon() {
        daemon.refuse(ControlCalls.exec(), 404, "not_found", "task or service db not found");
        assertThat(daemon.run("exec db ls"))
                .isEqualTo(new Run(1, "", "Error response from daemon: task or service db not found\n"));
    }

    @Test
    void anEndWithoutACodeIsAFailure() {
        says(ExecOutput.newBuilder().setStdout(ByteString.copyFromUtf8("one\n")).build());
        assertThat(daemon.run("exec web ls"))
                .isEqualTo(
                        new Run(1, "one\n", "the connection to the command was lost: the stream ended unexpectedly\n"));
    }

    @Test
    void aTerminalNeedsOneHere() {
        assertThat(daemon.run("exec -it web sh")).isEqualTo(new Run(1, "", "the input device is not a TTY\n"));
    }
}

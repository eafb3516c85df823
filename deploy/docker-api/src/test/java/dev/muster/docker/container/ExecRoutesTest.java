package dev.muster.docker.container;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.ExecEnd;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.ExecStarted;
import dev.muster.api.Task;
import dev.muster.http.Access;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import dev.muster.http.HttpServer;
import dev.muster.http.Router;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.LocalConversation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The test plays the node. */
@Timeout(120)
class ExecRoutesTest {
    private record Command(ExecOrder order, Conversation<ExecOutput, ExecInput> user) {}

    private record Box(String containerId, Task task, BlockingQueue<Command> commands) implements ContainerLocation {
        @Override
        public void requireRunning() {}

        @Override
        public void serve(Exchange exchange, String path, Optional<String> action) {
            throw new UnsupportedOperationException(path);
        }

        @Override
        public Conversation<ExecInput, ExecOutput> exec(ExecOrder order) {
            var both = LocalConversation.<ExecInput, ExecOutput>open();
            commands.add(new Command(order, both.answering()));
            return both.asking();
        }
    }

    @TempDir
    Path directory;

    private final BlockingQueue<Command> commands = new LinkedBlockingQueue<>();
    private HttpServer server;
    private Client client;

    @BeforeEach
    void serve() {
        var router = new Router(Access.ROOT);
        new ExecRoutes(
                        reference -> {
                            if (!reference.equals("box") && !reference.equals("t1")) {
                                throw new HttpFailure(404, "No such container: " + reference);
                            }
                            return new Box("c1", Task.newBuilder().setId("t1").build(), commands);
                        },
                        new Random(1))
                .addTo(router);
        server = new HttpServer(exchange -> router.handle(exchange.at(exchange.path(), Map.of("api-version", "1.51"))));
        client = new Client(directory.resolve("s"));
        server.listen(client.socket());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private String create(String body) {
        var made = client.post("/containers/box/exec", body);
        assertThat(made.status()).as(made.body()).isEqualTo(201);
        return made.body().replaceAll(".*\"Id\":\"|\"}", "");
    }

    private static void end(Conversation<ExecOutput, ExecInput> user, int code, String error) throws IOException {
        user.send(ExecOutput.newBuilder()
                .setEnd(ExecEnd.newBuilder().setExitCode(code).setError(error))
                .build());
    }

    @Test
    void aClientHearsWhatItAttachesToAndThenTheCode() throws Exception {
        var id = create("{\"Cmd\":[\"ls\",\"-l\"],\"AttachStdout\":true,\"Tty\":true,\"user\":\"nobody\"}");
        Thread.ofVirtual().start(() -> {
            try {
                var command = commands.take();
                for (var stream : new String[] {"out", "err"}) {
                    var text = ByteString.copyFromUtf8(stream);
                    command.user()
                            .send(
                                    stream.equals("out")
                                            ? ExecOutput.newBuilder()
                                                    .setStdout(text)
                                                    .build()
                                            : ExecOutput.newBuilder()
                                                    .setStderr(text)
                                                    .build());
                }
                end(command.user(), 3, "");
                commands.add(command);
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        assertThat(client.post("/exec/" + id + "/start", "{}").body()).isEqualTo("\u0001\0\0\0\0\0\0\u0003out");
        assertThat(commands.take().order())
                .isEqualTo(ExecOrder.newBuilder()
                        .setExecId(id)
                        .setTask("t1")
                        .addCommand("ls")
                        .addCommand("-l")
                        .setUser("nobody")
                        .setTerminal(true)
                        .setSize(dev.muster.api.TerminalSize.getDefaultInstance())
                        .build());
        assertThat(client.get("/exec/" + id + "/json").body())
                .contains("\"Running\":false,\"ExitCode\":3", "\"arguments\":[\"-l\"]", "\"ContainerID\":\"c1\"");
        var again = client.post("/exec/" + id + "/start", "{}");
        assertThat(again.status()).isEqualTo(200);
        assertThat(again.body()).endsWith("has already been started\r\n");
        assertThat(client.post("/exec/" + id + "/start", "{\"Detach\":true}").status())
                .isEqualTo(409);
        assertThat(commands).isEmpty();
    }

    @Test
    void aCommandThatIsStartedAloneIsLetGo() throws Exception {
        var id = create("{\"Cmd\":[\"sleep\"]}");
        var node = Thread.ofVirtual().start(() -> {
            try {
                var command = commands.take();
                assertThat(command.user().next().orElseThrow().getLetGo()).isTrue();
                command.user()
                        .send(ExecOutput.newBuilder()
                                .setStarted(ExecStarted.newBuilder().setPid(77))
                                .build());
                commands.add(command);
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        assertThat(client.post("/exec/" + id + "/start", "{\"Detach\":true}").status())
                .isEqualTo(200);
        node.join();
        assertThat(client.get("/exec/" + id + "/json").body()).contains("\"Running\":true", "\"Pid\":77");
        end(commands.take().user(), 0, "");
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .dontCatchUncaughtExceptions()
                .until(() -> client.get("/exec/" + id + "/json").body().contains("\"Running\":false,\"ExitCode\":0"));
    }

    @Test
    void refusesWhatCannotBeRun() {
        assertThat(client.post("/containers/box/exec", "{}").body()).contains("No exec command specified");
        assertThat(client.post("/containers/none/exec", "{\"Cmd\":[\"ls\"]}").status())
                .isEqualTo(404);
        assertThat(client.post("/containers/box/exec", "{\"Cmd\":[\"ls\"],\"Privileged\":true}")
                        .status())
                .isEqualTo(403);
        assertThat(client.post("/containers/box/exec", "{\"Cmd\":[\"ls\"],\"DetachKeys\":\"ctrl-1\"}")
                        .status())
                .isEqualTo(400);
        assertThat(client.post("/exec/none/start", "{}").body().getBytes(ISO_8859_1))
                .asString()
                .contains("No such exec instance: none");
    }
}

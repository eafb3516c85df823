package dev.muster.manager.dashboard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.ByteString;
import dev.muster.api.Durations;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.Task;
import dev.muster.api.TerminalSize;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import dev.muster.http.WebSocket;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.query.SlotNames;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;

/**
 * A shell in a container, over a WebSocket. It ends with its connection: when the window closes, or when the user loses
 * permission. Binary messages are the terminal's bytes. Text messages are JSON objects: the page sends the size, with
 * the command the first time, and gets the task's names and how the command ended.
 *
 * <p>A browser takes messages in both directions without a limit, so each side confirms the binary messages that it has
 * used, and the other side has only a few unconfirmed. Input has its own thread: a process that is blocked on its output
 * reads no input, and the confirmations must still get through.
 */
final class Shell {
    private static final System.Logger LOG = System.getLogger(Shell.class.getName());
    private static final JsonMapper JSON = new JsonMapper();

    /** {@code bash} if the image has it. */
    private static final List<String> USUAL =
            List.of("sh", "-c", "command -v bash >/dev/null 2>&1 && exec bash; exec sh");

    private static final Duration IDLE = Duration.ofMinutes(30);
    private static final int MAX_CELLS = 1000;

    /** In messages. The page has fewer unconfirmed than this. */
    private static final int WINDOW = 64;

    private final DashboardContext context;
    private final Exchange exchange;
    private final WebSocket socket;
    private final Semaphore room = new Semaphore(WINDOW);
    private final BlockingQueue<ExecInput> typed = new ArrayBlockingQueue<>(WINDOW);

    /** From then on, the command has its own entries in the audit log. */
    private boolean opened;

    private Shell(DashboardContext context, Exchange exchange, WebSocket socket) {
        this.context = context;
        this.exchange = exchange;
        this.socket = socket;
    }

    /**
     * Serves a request until its shell has ended.
     *
     * @throws HttpFailure if the shell is refused, for the audit log: the page has been told
     */
    static void serve(DashboardContext context, Exchange exchange) throws IOException {
        try (WebSocket socket = exchange.webSocket()) {
            var shell = new Shell(context, exchange, socket);
            var first = socket.next();
            try {
                if (first.isPresent()) {
                    shell.run(JSON.readTree(first.get().bytes()));
                }
            } catch (RpcFailure failure) {
                shell.tell(Map.of("refused", failure.text()));
                if (!shell.opened) {
                    throw new HttpFailure(failure.code().httpStatus(), failure.text());
                }
            }
        }
    }

    private void run(JsonNode first) throws IOException {
        var order = ExecOrder.newBuilder()
                .setTask(exchange.pathParameter("task"))
                .addEnv("TERM=xterm-256color")
                .setInput(true)
                .setTerminal(true)
                .setSize(size(first))
                .setIdle(Durations.of(IDLE));
        first.path("command").forEach(word -> order.addCommand(word.asText()));
        if (order.getCommandCount() == 0) {
            order.addAllCommand(USUAL);
        }
        describe(order.getTask());
        try (var command = context.calls(exchange).exec(order.build())) {
            opened = true;
            exchange.onClientGone(() -> room.release(WINDOW));
            exchange.onClientGone(command::close);
            List<Thread> threads = List.of(start(this::receive), start(() -> type(command)));
            try {
                for (var output = command.next(); output.isPresent(); output = command.next()) {
                    print(output.get());
                }
            } finally {
                threads.forEach(Thread::interrupt);
            }
        }
    }

    private interface Loop {
        void run() throws IOException, InterruptedException;
    }

    private static Thread start(Loop loop) {
        return Thread.ofVirtual().name("shell").start(() -> {
            try {
                loop.run();
            } catch (IOException | InterruptedException | RpcFailure e) {
                LOG.log(System.Logger.Level.DEBUG, "the input of a shell has ended: {0}", e.getMessage());
            }
        });
    }

    private void receive() throws IOException, InterruptedException {
        try (socket) {
            for (var next = socket.next(); next.isPresent(); next = socket.next()) {
                byte[] bytes = next.get().bytes();
                Optional<JsonNode> json = next.get().isText() ? Optional.of(JSON.readTree(bytes)) : Optional.empty();
                if (json.isEmpty()) {
                    typed.put(ExecInput.newBuilder()
                            .setData(ByteString.copyFrom(bytes))
                            .build());
                } else if (json.get().has("rows")) {
                    typed.put(ExecInput.newBuilder().setSize(size(json.get())).build());
                } else if (room.availablePermits() < WINDOW) {
                    room.release();
                }
            }
        }
    }

    private void type(Conversation<ExecInput, ExecOutput> command) throws IOException, InterruptedException {
        while (true) {
            command.send(typed.take());
            tell(Map.of("used", true));
        }
    }

    private void print(ExecOutput output) throws IOException {
        switch (output.getOutputCase()) {
            case STDOUT, STDERR -> {
                byte[] bytes = output.getStdout().concat(output.getStderr()).toByteArray();
                if (bytes.length > 0) {
                    room.acquireUninterruptibly();
                    socket.output().write(bytes);
                }
            }
            case STARTED -> {
                describe(output.getStarted().getTaskId());
                tell(Map.of("started", true));
            }
            case END ->
                tell(Map.of(
                        "code",
                        output.getEnd().getExitCode(),
                        "error",
                        output.getEnd().getError()));
            case OUTPUT_NOT_SET -> {}
        }
    }

    private void describe(String taskId) throws IOException {
        ClusterState state = context.views().of(exchange.caller()).state();
        Optional<Task> task = state.task(taskId);
        if (task.isPresent()) {
            tell(Map.of(
                    "task", taskId,
                    "service", task.get().getServiceName(),
                    "slot", SlotNames.of(state, task.get()),
                    "node", NodeName.of(state, task.get().getNodeId())));
        }
    }

    private void tell(Map<String, Object> message) throws IOException {
        socket.send(JSON.writeValueAsString(message));
    }

    private static TerminalSize size(JsonNode message) {
        return TerminalSize.newBuilder()
                .setRows(Math.clamp(message.path("rows").asLong(), 1, MAX_CELLS))
                .setColumns(Math.clamp(message.path("columns").asLong(), 1, MAX_CELLS))
                .build();
    }
}

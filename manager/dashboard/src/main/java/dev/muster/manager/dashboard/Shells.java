package dev.muster.manager.dashboard;

import com.google.protobuf.ByteString;
import dev.muster.api.Durations;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.TerminalSize;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.Control;
import dev.muster.manager.gate.Calls;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Shells in containers. A shell's output is one long response, and its input comes in separate requests, so that
 * everything passes proxies as ordinary HTTP. A shell ends with its response: when the page closes, or when the user
 * loses permission. Any thread.
 */
final class Shells {
    /** {@code bash} if the image has it. */
    private static final String SHELL = "command -v bash >/dev/null 2>&1 && exec bash; exec sh";

    private static final Duration IDLE = Duration.ofMinutes(30);
    private static final int MAX_INPUT_BYTES = 1 << 20;
    private static final int NAME_BYTES = 16;
    private static final int MAX_CELLS = 1000;

    private record Shell(String owner, Conversation<ExecInput, ExecOutput> conversation) {}

    private final Supplier<Control> control;
    private final SecureRandom random;
    private final Map<String, Shell> open = new ConcurrentHashMap<>();

    Shells(Supplier<Control> control, SecureRandom random) {
        this.control = control;
        this.random = random;
    }

    /**
     * Starts a shell and streams its output until it ends. The header {@code Muster-Shell} carries the shell's name for
     * {@link #type}.
     */
    void run(Exchange exchange) throws IOException {
        var order = ExecOrder.newBuilder()
                .setTask(exchange.pathParameter("task"))
                .addCommand("sh")
                .addCommand("-c")
                .addCommand(SHELL)
                .addEnv("TERM=xterm-256color")
                .setInput(true)
                .setTerminal(true)
                .setSize(size(exchange))
                .setIdle(Durations.of(IDLE))
                .build();
        Conversation<ExecInput, ExecOutput> conversation;
        try {
            conversation = new Calls(control.get(), exchange.caller()).exec(order);
        } catch (RpcFailure failure) {
            throw new HttpFailure(failure.code().httpStatus(), failure.text());
        }
        byte[] name = new byte[NAME_BYTES];
        random.nextBytes(name);
        String id = HexFormat.of().formatHex(name);
        open.put(id, new Shell(exchange.caller().name(), conversation));
        exchange.onClientGone(conversation::close);
        try (conversation;
                OutputStream out =
                        exchange.responseHeader("Muster-Shell", id).stream(200, "application/octet-stream")) {
            out.flush();
            for (var output = conversation.next(); output.isPresent(); output = conversation.next()) {
                print(output.get(), out);
            }
        } finally {
            open.remove(id);
        }
    }

    private static void print(ExecOutput output, OutputStream out) throws IOException {
        switch (output.getOutputCase()) {
            case STDOUT -> output.getStdout().writeTo(out);
            case STDERR -> output.getStderr().writeTo(out);
            case END -> {
                String why = output.getEnd().getError().isEmpty()
                        ? "The shell has ended."
                        : output.getEnd().getError()
                                + ". An image without a shell can still run `muster exec` with a command of its own.";
                out.write(("\r\n" + why + "\r\n").getBytes(StandardCharsets.UTF_8));
            }
            case ID, STARTED, VOLUMES, HEAD, OUTPUT_NOT_SET -> {}
        }
        out.flush();
    }

    private static TerminalSize size(Exchange exchange) {
        return TerminalSize.newBuilder()
                .setRows(cells(exchange.query("rows")))
                .setColumns(cells(exchange.query("columns")))
                .build();
    }

    private static int cells(Optional<String> text) {
        return text.filter(number -> number.matches("[0-9]{1,4}"))
                .map(Integer::parseInt)
                .filter(number -> number > 0 && number <= MAX_CELLS)
                .orElseThrow(() -> new HttpFailure(400, "rows and columns are numbers from 1 to " + MAX_CELLS));
    }

    /** Passes on what was typed. */
    void type(Exchange exchange) throws IOException {
        ByteString data = ByteString.copyFrom(exchange.bodyBytes(MAX_INPUT_BYTES));
        send(exchange, ExecInput.newBuilder().setData(data).build());
    }

    /** Changes the terminal's size. */
    void resize(Exchange exchange) throws IOException {
        send(exchange, ExecInput.newBuilder().setSize(size(exchange)).build());
    }

    private void send(Exchange exchange, ExecInput input) throws IOException {
        Shell shell = open.get(exchange.pathParameter("shell"));
        if (shell == null || !shell.owner().equals(exchange.caller().name())) {
            throw new HttpFailure(404, "this shell has ended");
        }
        shell.conversation().send(input);
        exchange.respond(204);
    }
}

package dev.muster.cli.exec;

import dev.muster.api.TerminalSize;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The user's terminal in raw mode: every key goes unchanged to another program, including Ctrl-C. The terminal is
 * restored on close, and when this program ends.
 */
public final class RawTerminal implements AutoCloseable {
    private final String before;
    private final Thread restore = new Thread(this::restore);

    private RawTerminal(String before) {
        this.before = before;
    }

    /** Switches to raw mode; empty if standard input is not a terminal. */
    public static Optional<RawTerminal> take() {
        return stty("-g").filter(settings -> !settings.isEmpty()).map(settings -> {
            var terminal = new RawTerminal(settings);
            Runtime.getRuntime().addShutdownHook(terminal.restore);
            stty("raw", "-echo");
            return terminal;
        });
    }

    /** The terminal's size; zeros if it is not known. */
    public static TerminalSize size() {
        var words = stty("size").orElse("").split(" ", -1);
        return words.length == 2 && words[0].matches("[0-9]{1,5}") && words[1].matches("[0-9]{1,5}")
                ? TerminalSize.newBuilder()
                        .setRows(Integer.parseInt(words[0]))
                        .setColumns(Integer.parseInt(words[1]))
                        .build()
                : TerminalSize.getDefaultInstance();
    }

    private void restore() {
        stty(before);
    }

    @Override
    public void close() {
        restore();
        Runtime.getRuntime().removeShutdownHook(restore);
    }

    /** The output of stty; empty if stty fails, for example without a terminal. */
    private static Optional<String> stty(String... arguments) {
        List<String> command = new ArrayList<>(List.of("stty"));
        command.addAll(List.of(arguments));
        try {
            Process process = new ProcessBuilder(command)
                    .redirectInput(Redirect.INHERIT)
                    .redirectError(Redirect.DISCARD)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
            return process.onExit().join().exitValue() == 0 ? Optional.of(output) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}

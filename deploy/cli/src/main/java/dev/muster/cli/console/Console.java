package dev.muster.cli.console;

import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The surroundings of a command: streams, environment, directory and clocks. A test builds one over byte arrays.
 *
 * @param terminal which of the streams are terminals
 * @param nanos a monotonic clock
 */
public record Console(
        PrintStream out,
        PrintStream err,
        InputStream in,
        Terminal terminal,
        Map<String, String> environment,
        Path directory,
        InstantSource clock,
        LongSupplier nanos) {

    /** The line width if the terminal does not report one. */
    private static final int DEFAULT_COLUMNS = 80;

    public Console {
        environment = Map.copyOf(environment);
    }

    public record Terminal(boolean in, boolean out, int columns) {
        public static final Terminal NONE = new Terminal(false, false, DEFAULT_COLUMNS);
    }

    public String variable(String name) {
        return environment.getOrDefault(name, "");
    }

    /** Gives a program the caller's variables. */
    public void passEnvironment(ProcessBuilder program) {
        // Inherited values keep their bytes, even if they are not text.
        program.environment().keySet().retainAll(environment.keySet());
        environment.forEach((variable, value) -> {
            if (CallerText.isValid(value)) {
                program.environment().put(variable, value);
            }
        });
    }

    /** Whether to use colours and cursor movement: only on a terminal, and only if the user has not turned them off. */
    public boolean colours() {
        return terminal.out()
                && variable("NO_COLOR").isEmpty()
                && !variable("TERM").equals("dumb");
    }

    public void print(String line) {
        out.print(line);
        out.print('\n');
    }

    /** Writes text with control sequences for the terminal. The caller makes sure that names and messages in it have none. */
    public void draw(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.write(bytes, 0, bytes.length);
        out.flush();
    }

    public void warn(String line) {
        // At once, and in order: the command may go on to wait for minutes.
        out.flush();
        err.print(line);
        err.print('\n');
        err.flush();
    }
}

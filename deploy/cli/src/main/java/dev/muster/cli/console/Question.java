package dev.muster.cli.console;

import dev.muster.api.text.LetterCase;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Asks the user a question on the terminal. If standard input is not a terminal, reads the answer from it. */
public final class Question {

    private static final int MAX = 1000;
    private static final Path TERMINAL = Path.of("/dev/tty");

    private Question() {}

    /** Asks a yes/no question. Every answer except yes counts as no. */
    public static boolean ask(Console console, String question) {
        String word = LetterCase.lower(line(console, question));
        return word.equals("y") || word.equals("yes");
    }

    /** Asks for one line. */
    public static String line(Console console, String question) {
        console.out().print(question);
        console.out().flush();
        return line(console.in()).strip();
    }

    /**
     * Asks for a secret without echoing it. Without a terminal, reads the first line of input.
     *
     * @return empty if the terminal's echo cannot be turned off
     */
    public static Optional<String> secret(Console console, String question) {
        if (!console.terminal().in()) {
            return Optional.of(line(console.in()).strip());
        }
        return silently(console, question, Redirect.INHERIT, console.in());
    }

    /**
     * Asks for a secret on the controlling terminal, for commands that use standard input for something else.
     *
     * @return empty if there is no such terminal, or its echo cannot be turned off
     */
    public static Optional<String> secretOnTerminal(Console console, String question) {
        try (InputStream terminal = Files.newInputStream(TERMINAL)) {
            return silently(console, question, Redirect.from(TERMINAL.toFile()), terminal);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static Optional<String> silently(Console console, String question, Redirect terminal, InputStream answers) {
        console.out().print(question);
        console.out().flush();
        // An interrupt must not leave the terminal's echo turned off.
        Thread restore = new Thread(() -> echo(terminal, true));
        Runtime.getRuntime().addShutdownHook(restore);
        if (!echo(terminal, false)) {
            return Optional.empty();
        }
        try {
            return Optional.of(line(answers).strip());
        } finally {
            echo(terminal, true);
            Runtime.getRuntime().removeShutdownHook(restore);
            console.print("");
        }
    }

    private static boolean echo(Redirect terminal, boolean on) {
        try {
            Process process = new ProcessBuilder("stty", on ? "echo" : "-echo")
                    .redirectInput(terminal)
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
            return process.onExit().join().exitValue() == 0;
        } catch (IOException _) {
            return false;
        }
    }

    private static String line(InputStream in) {
        var answer = new ByteArrayOutputStream();
        try {
            for (int next = in.read(); next >= 0 && next != '\n' && answer.size() < MAX; next = in.read()) {
                answer.write(next);
            }
        } catch (IOException _) {
            return "";
        }
        return answer.toString(StandardCharsets.ISO_8859_1);
    }
}

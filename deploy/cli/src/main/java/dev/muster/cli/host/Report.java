package dev.muster.cli.host;

import dev.muster.cli.console.Console;
import java.util.List;

/** Prints a line for each host, at once, and says what holds after Ctrl-C. Several threads may use it. */
final class Report implements AutoCloseable {

    private final Console console;
    private final int width;
    private final Thread onInterrupt;

    Report(Console console, List<String> names) {
        this.console = console;
        this.width = names.stream().mapToInt(String::length).max().orElse(0) + 3;
        this.onInterrupt = new Thread(() -> console.warn(
                "Interrupted. An installation that has begun continues on its host. Run the command again to finish."));
        Runtime.getRuntime().addShutdownHook(onInterrupt);
    }

    synchronized void result(String name, String text) {
        console.print(line(name, text));
        console.out().flush();
    }

    /** Says what takes long, if a person is watching. */
    void progress(String name, String text) {
        if (console.terminal().out()) {
            result(name, text + " ...");
        }
    }

    synchronized void warning(String name, String text) {
        console.warn("WARNING: " + name + ": " + text);
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(onInterrupt);
        } catch (IllegalStateException _) {
            // The hook is running already.
        }
    }

    private String line(String name, String text) {
        return name + " ".repeat(width - name.length()) + text.replace("\n", "\n" + " ".repeat(width + 2));
    }
}

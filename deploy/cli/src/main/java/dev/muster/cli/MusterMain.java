package dev.muster.cli;

import dev.muster.cli.console.CallerText;
import dev.muster.cli.console.Console;
import dev.muster.cli.console.Console.Terminal;
import dev.muster.cli.console.ShownStream;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;

/**
 * The main class. The launcher script says which streams are terminals, because a JVM cannot find that out for each
 * stream separately.
 */
public final class MusterMain {

    private MusterMain() {}

    public static void main(String[] arguments) {
        if (List.of(arguments).contains("upgrade")) {
            // `node upgrade` replaces the runtime's program that starts processes, which refuses other versions of
            // Java. The JDK reads this property only once, at the first System.getenv.
            System.setProperty("jdk.lang.Process.launchMechanism", "FORK");
        }
        // Every flag is text, so picocli need not load the classes of dates and databases.
        System.setProperty("picocli.converters.excludes", "java.sql.*,java.time.*");
        boolean shown = Boolean.getBoolean("muster.tty.out");
        PrintStream out = shown
                ? new ShownStream(buffered(FileDescriptor.out))
                : new PrintStream(buffered(FileDescriptor.out), false, StandardCharsets.UTF_8);
        PrintStream err = new ShownStream(buffered(FileDescriptor.err));
        int columns = Integer.getInteger("muster.columns", 0);
        var terminal = new Terminal(
                Boolean.getBoolean("muster.tty.in"), shown, columns > 0 ? columns : Terminal.NONE.columns());
        var console = new Console(
                out,
                err,
                System.in,
                terminal,
                CallerText.environment(System.getenv()),
                Path.of("").toAbsolutePath(),
                InstantSource.system(),
                System::nanoTime);
        int status = Muster.run(List.of(arguments), console);
        out.flush();
        err.flush();
        // halt, not exit: nothing has to run at the end, and exit would set up logging only for itself.
        Runtime.getRuntime().halt(status);
    }

    private static OutputStream buffered(FileDescriptor descriptor) {
        return new BufferedOutputStream(new FileOutputStream(descriptor), 8192);
    }
}

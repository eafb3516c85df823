package dev.muster.cli.container;

import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.TimeFlag;
import dev.muster.cli.flag.Flags;
import java.io.IOException;
import java.io.InputStream;

/** {@code logs}: prints a container's output, each part on the stream that it was written to. */
final class ContainerOutput {
    private static final int BUFFER_BYTES = 32 << 10;

    private ContainerOutput() {}

    static Flags logFlags() {
        return new Flags()
                .bool("details", "Show the attributes that the log options add")
                .bool("follow", 'f', "Keep printing new output")
                .text("since", "Show output since this time: a timestamp, or a duration such as 42m")
                .text("tail", 'n', "string", "all", "Number of lines from the end")
                .bool("timestamps", 't', "Show timestamps")
                .text("until", "Show output before this time");
    }

    static void logs(Invocation invocation) {
        var container = invocation.first();
        // A container with a terminal has only one output stream.
        boolean terminal = invocation.get(ContainerRoutes.of(container, "json")).is("Config", "Tty");
        var path = ContainerRoutes.of(container, "logs")
                .with("stdout", true)
                .with("stderr", true)
                .with("details", invocation.is("details"))
                .with("follow", invocation.is("follow"))
                .with("since", TimeFlag.seconds(invocation, "since"))
                .with("until", TimeFlag.seconds(invocation, "until"))
                .with("tail", invocation.text("tail"))
                .with("timestamps", invocation.is("timestamps"));
        invocation.streams().get(path.toString(), body -> print(invocation, body, terminal));
    }

    static void print(Invocation invocation, InputStream output, boolean terminal) throws IOException {
        var out = invocation.console().out();
        if (terminal) {
            var piece = new byte[BUFFER_BYTES];
            for (int n = output.read(piece); n >= 0; n = output.read(piece)) {
                out.write(piece, 0, n);
                out.flush();
            }
            return;
        }
        OutputFrames.split(output, out, invocation.console().err());
    }
}

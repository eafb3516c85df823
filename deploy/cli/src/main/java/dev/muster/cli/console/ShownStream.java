package dev.muster.cli.console;

import dev.muster.api.text.ShownText;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * A stream for output that people read. Control characters in printed text are made visible and have no effect, because
 * the text may be untrusted. Bytes are written unchanged: they are the output of containers, or the command's own
 * control sequences.
 */
public final class ShownStream extends PrintStream {

    public ShownStream(OutputStream out) {
        super(out, false, StandardCharsets.UTF_8);
    }

    @Override
    public void print(String text) {
        super.print(ShownText.lines(String.valueOf(text)));
    }

    @Override
    public void print(Object value) {
        print(String.valueOf(value));
    }
}

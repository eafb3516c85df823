package dev.muster.cli.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConsoleTest {
    @Test
    void aWarningAppearsAtOnceAfterTheEarlierOutput() {
        var screen = new ByteArrayOutputStream();
        var console = new Console(
                new PrintStream(new BufferedOutputStream(screen), false, UTF_8),
                new PrintStream(new BufferedOutputStream(screen), false, UTF_8),
                InputStream.nullInputStream(),
                Console.Terminal.NONE,
                Map.of(),
                Path.of("/"),
                () -> Instant.EPOCH,
                () -> 0);
        console.print("web");
        console.warn("no registry");
        assertThat(screen.toString(UTF_8)).isEqualTo("web\nno registry\n");
    }
}

package dev.muster.worker.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.LogStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JsonLineTest {

    @Test
    void anyBytesAreOneLineOfJsonAndComeBack() throws IOException {
        var attributes = Map.of("a\"", "b\nü");
        var writer = new JsonLineWriter(attributes);
        var reader = new JsonLine();
        var random = new Random(1);
        for (int i = 0; i < 5000; i++) {
            byte[] bytes = new byte[random.nextInt(20)];
            random.nextBytes(bytes);
            if (i % 2 == 0) {
                bytes = (new String(bytes, StandardCharsets.ISO_8859_1) + "😀").getBytes(StandardCharsets.UTF_8);
            }
            var line = new LogLine(
                    Instant.ofEpochSecond(i / 3, 5),
                    random.nextBoolean() ? LogStream.LOG_STDERR : LogStream.LOG_STDOUT,
                    ByteString.copyFrom(bytes),
                    attributes,
                    0,
                    LogLine.Role.NONE);
            var out = new ByteArrayOutputStream();

            writer.write(out, line.time(), line.stream(), bytes, 0, bytes.length);

            assertThat(out.toString(StandardCharsets.UTF_8)).endsWith("}\n").hasLineCount(1);
            assertThat(reader.read(out.toByteArray(), 0, out.size(), 0)).isEqualTo(line);
        }
    }
}

package dev.muster.worker.log.ship;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.log.LogTarget;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SyslogFormatTest {
    private static String message(String header, String tag) {
        var origin = new LogOrigin("elm", "id", "web.1", "nginx", "sha256:aa", "nginx", Instant.EPOCH, tag, Map.of());
        var line = new ShippedLine(Instant.EPOCH, false, ByteString.copyFromUtf8("text"), Optional.empty());
        var format = new SyslogFormat(new LogTarget.Syslog(3, header), false, origin);
        return new String(format.of(List.of(line)).messages().getFirst(), UTF_8);
    }

    @Test
    void theTagIsCutToWhatRfc5424Allows() {
        var tag = "ü" + "t".repeat(60);

        assertThat(message("rfc5424", tag)).matches("<30>1 \\S+ elm _t{47} [0-9]+ _t{31} - text\n");
        assertThat(message("rfc3164", tag)).contains(" elm " + tag + "[");
    }
}

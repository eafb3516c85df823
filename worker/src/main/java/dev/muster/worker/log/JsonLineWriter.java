package dev.muster.worker.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.google.protobuf.UnsafeByteOperations;
import dev.muster.api.LogStream;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes the lines of a log file as Docker does. Lines that were read together have the same suffix, so it is built
 * once. One thread.
 */
final class JsonLineWriter {

    /** The field for a line's exact bytes, needed if the line is not valid UTF-8 or ends within a character. */
    static final String RAW = "raw";

    private static final byte[] BEGIN = "{\"log\":\"".getBytes(UTF_8);

    /** Escapes by byte value. No byte above the backslash needs one. */
    private static final byte[][] ESCAPES = IntStream.rangeClosed(0, '\\')
            .mapToObj(one -> escaped(Character.toString(one)).getBytes(UTF_8))
            .toArray(byte[][]::new);

    private final String attributes;
    private Instant endTime = Instant.MIN;
    private LogStream endStream = LogStream.LOG_STDOUT;
    private byte[] end = new byte[0];

    JsonLineWriter(Map<String, String> attributes) {
        this.attributes = attributes.isEmpty()
                ? ""
                : attributes.entrySet().stream()
                        .map(each -> "\"" + escaped(each.getKey()) + "\":\"" + escaped(each.getValue()) + "\"")
                        .collect(Collectors.joining(",", "\"attrs\":{", "},"));
    }

    private static String escaped(String text) {
        return new String(JsonStringEncoder.getInstance().quoteAsString(text));
    }

    void write(ByteArrayOutputStream out, Instant time, LogStream stream, byte[] bytes, int from, int to) {
        out.writeBytes(BEGIN);
        var line = UnsafeByteOperations.unsafeWrap(bytes, from, to - from);
        if (line.isValidUtf8()) {
            text(out, bytes, from, to);
        } else {
            out.writeBytes((escaped(line.toStringUtf8()) + "\",\"" + RAW + "\":\"").getBytes(UTF_8));
            out.writeBytes(Base64.getEncoder().encode(line.toByteArray()));
        }
        if (!time.equals(endTime) || stream != endStream) {
            var name = stream == LogStream.LOG_STDERR ? "stderr" : "stdout";
            end = ("\",\"stream\":\"" + name + "\"," + attributes + "\"time\":\"" + time + "\"}\n").getBytes(UTF_8);
            endTime = time;
            endStream = stream;
        }
        out.writeBytes(end);
    }

    private static void text(ByteArrayOutputStream out, byte[] bytes, int from, int to) {
        int plain = from;
        for (int at = from; at < to; at++) {
            int one = bytes[at] & 0xff;
            if (one < ' ' || one == '"' || one == '\\') {
                out.write(bytes, plain, at - plain);
                out.writeBytes(ESCAPES[one]);
                plain = at + 1;
            }
        }
        out.write(bytes, plain, to - plain);
    }
}

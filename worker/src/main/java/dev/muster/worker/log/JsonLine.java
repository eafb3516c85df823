package dev.muster.worker.log;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.ByteString;
import dev.muster.api.LogStream;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** Reads lines of a log file, as {@link JsonLineWriter} writes them. One thread. */
final class JsonLine {
    private static final JsonFactory JSON = new JsonFactory();

    // Consecutive lines usually have the same time, which costs more to parse than the rest of the line.
    private String lastStamp = "";
    private Instant lastTime = Instant.EPOCH;

    LogLine read(byte[] file, int from, int length, long position) throws IOException {
        ByteString bytes = ByteString.EMPTY;
        boolean raw = false;
        LogStream stream = LogStream.LOG_STDOUT;
        Instant time = Instant.EPOCH;
        Map<String, String> attributes = Map.of();
        try (JsonParser parser = JSON.createParser(file, from, length)) {
            while (parser.nextToken() != null) {
                if (parser.currentToken() == JsonToken.FIELD_NAME) {
                    String name = parser.currentName();
                    parser.nextToken();
                    switch (name) {
                        case "log" -> bytes = raw ? bytes : ByteString.copyFromUtf8(parser.getText());
                        case JsonLineWriter.RAW -> {
                            bytes = ByteString.copyFrom(parser.getBinaryValue());
                            raw = true;
                        }
                        case "stream" ->
                            stream = parser.getText().equals("stderr") ? LogStream.LOG_STDERR : LogStream.LOG_STDOUT;
                        case "time" -> time = time(parser.getText());
                        case "attrs" -> attributes = attributes(parser);
                        default -> parser.skipChildren();
                    }
                }
            }
        }
        return new LogLine(time, stream, bytes, attributes, position, LogLine.Role.NONE);
    }

    /** Reads to the end of the object at whose start the parser is. */
    private static Map<String, String> attributes(JsonParser parser) throws IOException {
        Map<String, String> attributes = new TreeMap<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            attributes.put(name, parser.getText());
        }
        return attributes;
    }

    private Instant time(String stamp) {
        if (!stamp.equals(lastStamp)) {
            lastTime = Instant.parse(stamp);
            lastStamp = stamp;
        }
        return lastTime;
    }
}

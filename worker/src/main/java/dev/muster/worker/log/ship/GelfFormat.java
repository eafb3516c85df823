package dev.muster.worker.log.ship;

import com.fasterxml.jackson.core.JsonFactory;
import dev.muster.api.log.LogTarget;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** GELF 1.1 with the fields that Docker writes. Servers refuse empty messages, so empty lines are left out. */
final class GelfFormat implements LineFormat {

    private static final JsonFactory JSON = new JsonFactory();

    /** With its header a chunk fits into a packet of most networks. */
    private static final int CHUNK_BYTES = 1408;

    private static final int CHUNK_HEADER_BYTES = 12;
    private static final short CHUNKED = 0x1e0f;

    private final LogTarget.Gelf format;
    private final boolean datagrams;
    private final RandomGenerator random;
    private final Map<String, String> constant = new TreeMap<>();

    GelfFormat(LogTarget.Gelf format, boolean datagrams, LogOrigin origin, RandomGenerator random) {
        this.format = format;
        this.datagrams = datagrams;
        this.random = random;
        origin.attributes().forEach((key, value) -> constant.put(key.startsWith("_") ? key : "_" + key, value));
        constant.put("version", "1.1");
        constant.put("host", origin.hostname());
        constant.put("_container_id", origin.id());
        constant.put("_container_name", origin.name());
        constant.put("_image_id", origin.imageId());
        constant.put("_image_name", origin.image());
        constant.put("_command", origin.command());
        constant.put("_tag", origin.tag());
        constant.put("_created", origin.created().toString());
    }

    @Override
    public Batch of(List<ShippedLine> lines) {
        var messages = new ArrayList<byte[]>();
        try {
            for (var line : lines) {
                if (!line.bytes().isEmpty()) {
                    byte[] message = message(line);
                    // In a stream a zero byte ends each message.
                    messages.addAll(datagrams ? chunks(message) : List.of(Arrays.copyOf(message, message.length + 1)));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to memory", e);
        }
        return new Batch(messages, "");
    }

    private byte[] message(ShippedLine line) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var json = JSON.createGenerator(compressing(bytes))) {
            json.writeStartObject();
            json.writeStringField("short_message", line.bytes().toStringUtf8());
            json.writeNumberField("timestamp", BigDecimal.valueOf(line.time().toEpochMilli(), 3));
            json.writeNumberField("level", line.severity());
            for (var field : constant.entrySet()) {
                json.writeStringField(field.getKey(), field.getValue());
            }
            json.writeEndObject();
        }
        return bytes.toByteArray();
    }

    private OutputStream compressing(OutputStream out) throws IOException {
        return switch (format.compression()) {
            case "gzip" -> new Compression.Gzip(out, format.level());
            case "zlib" -> new Compression.Zlib(out, format.level());
            default -> out;
        };
    }

    private List<byte[]> chunks(byte[] message) {
        if (message.length <= CHUNK_BYTES + CHUNK_HEADER_BYTES) {
            return List.of(message);
        }
        long id = random.nextLong();
        int count = Math.ceilDiv(message.length, CHUNK_BYTES);
        var chunks = new ArrayList<byte[]>();
        for (int i = 0; i < count; i++) {
            int length = Math.min(CHUNK_BYTES, message.length - i * CHUNK_BYTES);
            chunks.add(ByteBuffer.allocate(CHUNK_HEADER_BYTES + length)
                    .putShort(CHUNKED)
                    .putLong(id)
                    .put((byte) i)
                    .put((byte) count)
                    .put(message, i * CHUNK_BYTES, length)
                    .array());
        }
        return chunks;
    }
}

package dev.muster.worker.log.ship;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.log.LogTarget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.time.temporal.ChronoField;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Fluentd's forward protocol: {@code [tag, [[time, record], ...], options]} in MessagePack, with the fields that Docker writes. */
record FluentdFormat(LogTarget.Fluentd format, LogOrigin origin, RandomGenerator random) implements LineFormat {

    // MessagePack's type markers. A short marker has the count in its low bits; four bytes follow the others.
    private static final int SHORT_ARRAY = 0x90;
    private static final int SHORT_TEXT = 0xa0;
    private static final int ARRAY = 0xdd;
    private static final int MAP = 0xdf;
    private static final int TEXT = 0xdb;
    private static final int NUMBER = 0xce;
    private static final int EVENT_TIME = 0xd700;
    private static final int MAX_SHORT_TEXT = 31;

    @Override
    public Batch of(List<ShippedLine> lines) {
        var out = Unpooled.buffer().writeByte(SHORT_ARRAY + 3);
        text(out, origin.tag());
        out.writeByte(ARRAY).writeInt(lines.size());
        for (var line : lines) {
            int seconds = (int) line.time().getEpochSecond();
            out.writeByte(SHORT_ARRAY + 2);
            if (format.subSecond()) {
                out.writeShort(EVENT_TIME)
                        .writeInt(seconds)
                        .writeInt(line.time().get(ChronoField.NANO_OF_SECOND));
            } else {
                out.writeByte(NUMBER).writeInt(seconds);
            }
            map(out, fields(line));
        }
        var chunk = format.acknowledged() ? chunkId() : "";
        map(out, chunk.isEmpty() ? Map.of() : Map.of("chunk", chunk));
        return new Batch(List.of(ByteBufUtil.getBytes(out)), chunk);
    }

    private String chunkId() {
        byte[] id = new byte[16];
        random.nextBytes(id);
        return Base64.getEncoder().encodeToString(id);
    }

    private Map<String, String> fields(ShippedLine line) {
        var fields = new HashMap<>(origin.attributes());
        fields.put("container_id", origin.id());
        fields.put("container_name", "/" + origin.name());
        fields.put("source", line.stderr() ? "stderr" : "stdout");
        fields.put("log", line.bytes().toStringUtf8());
        line.part().ifPresent(part -> {
            fields.put("partial_message", "true");
            fields.put("partial_id", part.id());
            fields.put("partial_ordinal", Integer.toString(part.ordinal()));
            fields.put("partial_last", Boolean.toString(part.last()));
        });
        return fields;
    }

    private static void map(ByteBuf out, Map<String, String> fields) {
        out.writeByte(MAP).writeInt(fields.size());
        fields.forEach((key, value) -> {
            text(out, key);
            text(out, value);
        });
    }

    private static void text(ByteBuf out, String text) {
        byte[] bytes = text.getBytes(UTF_8);
        if (bytes.length <= MAX_SHORT_TEXT) {
            out.writeByte(SHORT_TEXT + bytes.length);
        } else {
            out.writeByte(TEXT).writeInt(bytes.length);
        }
        out.writeBytes(bytes);
    }
}

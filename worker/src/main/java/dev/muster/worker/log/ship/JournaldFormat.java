package dev.muster.worker.log.ship;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.text.LetterCase;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** The journal's native protocol, with the fields that Docker writes. */
final class JournaldFormat implements LineFormat {

    private static final int SHORT_ID = 12;

    private final byte[] constant;

    JournaldFormat(LogOrigin origin) {
        var fields = new TreeMap<String, String>();
        origin.attributes()
                .forEach((key, value) -> fields.put(
                        LetterCase.upper(key).replaceAll("[^A-Z0-9]", "_").replaceFirst("^_+", ""), value));
        fields.keySet().removeAll(Set.of("", "MESSAGE", "PRIORITY"));
        fields.put(
                "CONTAINER_ID",
                origin.id().substring(0, Math.min(SHORT_ID, origin.id().length())));
        fields.put("CONTAINER_ID_FULL", origin.id());
        fields.put("CONTAINER_NAME", origin.name());
        fields.put("CONTAINER_TAG", origin.tag());
        fields.put("IMAGE_NAME", origin.image());
        fields.put("SYSLOG_IDENTIFIER", origin.tag());
        var out = Unpooled.buffer();
        fields.forEach((key, value) -> field(out, key, value));
        this.constant = ByteBufUtil.getBytes(out);
    }

    @Override
    public Batch of(List<ShippedLine> lines) {
        return new Batch(lines.stream().map(this::entry).toList(), "");
    }

    private byte[] entry(ShippedLine line) {
        var out = Unpooled.buffer().writeBytes(constant);
        field(out, "MESSAGE", line.bytes().toByteArray());
        field(out, "PRIORITY", Integer.toString(line.severity()));
        field(out, "SYSLOG_TIMESTAMP", line.time().toString());
        line.part().ifPresent(part -> {
            field(out, "CONTAINER_PARTIAL_ID", part.id());
            field(out, "CONTAINER_PARTIAL_ORDINAL", Integer.toString(part.ordinal()));
            field(out, "CONTAINER_PARTIAL_LAST", Boolean.toString(part.last()));
            if (!part.last()) {
                field(out, "CONTAINER_PARTIAL_MESSAGE", "true");
            }
        });
        return ByteBufUtil.getBytes(out);
    }

    private static void field(ByteBuf out, String name, String value) {
        field(out, name, value.getBytes(UTF_8));
    }

    /** In the form with a length, so that no value can end its field. */
    private static void field(ByteBuf out, String name, byte[] value) {
        out.writeBytes(name.getBytes(UTF_8))
                .writeByte('\n')
                .writeLongLE(value.length)
                .writeBytes(value)
                .writeByte('\n');
    }
}

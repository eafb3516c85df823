package dev.muster.net.link;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** One message of a dump: its fixed part, and its attributes by type. A link has about fifty, of which few are read. */
final class NetlinkReply {
    private static final int TYPE_MASK = 0x3fff;

    private final ByteBuffer fixed;
    private final ByteBuffer all;

    private NetlinkReply(ByteBuffer fixed, ByteBuffer all) {
        this.fixed = fixed;
        this.all = all;
    }

    /** @param fixedLength the length of the structure before the attributes */
    static NetlinkReply parse(byte[] payload, int fixedLength) {
        var all = ByteBuffer.wrap(payload).order(ByteOrder.nativeOrder());
        return new NetlinkReply(all.slice(0, fixedLength).order(ByteOrder.nativeOrder()), all);
    }

    static Map<Integer, byte[]> attributes(byte[] bytes, int from) {
        var buffer = ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
        var found = new HashMap<Integer, byte[]>();
        for (int at = from; isAttribute(buffer, at); at = next(buffer, at)) {
            found.put(type(buffer, at), value(buffer, at));
        }
        return found;
    }

    private static boolean isAttribute(ByteBuffer buffer, int at) {
        return at + 4 <= buffer.limit() && length(buffer, at) >= 4 && at + length(buffer, at) <= buffer.limit();
    }

    private static int length(ByteBuffer buffer, int at) {
        return buffer.getShort(at) & 0xffff;
    }

    private static int next(ByteBuffer buffer, int at) {
        return at + (length(buffer, at) + 3 & ~3);
    }

    private static int type(ByteBuffer buffer, int at) {
        return buffer.getShort(at + 2) & TYPE_MASK;
    }

    private static byte[] value(ByteBuffer buffer, int at) {
        var value = new byte[length(buffer, at) - 4];
        buffer.get(at + 4, value);
        return value;
    }

    int byteAt(int offset) {
        return fixed.get(offset) & 0xff;
    }

    int shortAt(int offset) {
        return fixed.getShort(offset) & 0xffff;
    }

    byte[] bytesAt(int offset, int length) {
        var part = new byte[length];
        fixed.get(offset, part);
        return part;
    }

    int intAt(int offset) {
        return fixed.getInt(offset);
    }

    Optional<byte[]> bytes(int type) {
        var found = Optional.<byte[]>empty();
        for (int at = fixed.limit(); isAttribute(all, at); at = next(all, at)) {
            if (type(all, at) == type) {
                found = Optional.of(value(all, at));
            }
        }
        return found;
    }

    Optional<String> text(int type) {
        return bytes(type).map(NetlinkReply::text);
    }

    Optional<Integer> number(int type) {
        return bytes(type).filter(value -> value.length == 4).map(NetlinkReply::number);
    }

    static String text(byte[] value) {
        int length = value.length > 0 && value[value.length - 1] == 0 ? value.length - 1 : value.length;
        return new String(value, 0, length, StandardCharsets.US_ASCII);
    }

    static int number(byte[] value) {
        return ByteBuffer.wrap(value).order(ByteOrder.nativeOrder()).getInt();
    }
}

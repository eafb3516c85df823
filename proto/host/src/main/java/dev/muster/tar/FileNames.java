package dev.muster.tar;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * Converts file names between bytes, text and paths without loss, in any locale. Linux allows any bytes in a name. In
 * the text, a byte that is not part of valid UTF-8 is a lone surrogate from U+DC80 to U+DCFF, as in Python's PEP 383.
 */
public final class FileNames {
    private static final int ESCAPE = 0xdc00;

    /** Nothing exists below this path, so {@link Path#toUri} touches no file. */
    private static final String NOWHERE = "/dev/null/";

    private FileNames() {}

    public static String text(byte[] bytes, int offset, int length) {
        var in = ByteBuffer.wrap(bytes, offset, length);
        var out = CharBuffer.allocate(length);
        var decoder = StandardCharsets.UTF_8.newDecoder();
        while (decoder.decode(in, out, true).isError()) {
            out.put((char) (ESCAPE | (in.get() & 0xff)));
        }
        return out.flip().toString();
    }

    public static byte[] bytes(String text) {
        if (isAscii(text)) {
            return text.getBytes(StandardCharsets.US_ASCII);
        }
        var bytes = new ByteArrayOutputStream();
        for (int letter : text.codePoints().toArray()) {
            if (letter >= (ESCAPE | 0x80) && letter <= (ESCAPE | 0xff)) {
                bytes.write(letter);
            } else {
                bytes.writeBytes(Character.toString(letter).getBytes(StandardCharsets.UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    /** A path keeps its bytes, but only its URI shows them. */
    public static String text(Path path) {
        if (isAscii(path.toString())) {
            return path.toString();
        }
        var relative = path.subpath(0, path.getNameCount());
        var escaped = Path.of(NOWHERE).resolve(relative).toUri().getRawPath();
        var bytes = new ByteArrayOutputStream();
        int at = NOWHERE.length() - (path.isAbsolute() ? 1 : 0);
        while (at < escaped.length()) {
            boolean plain = escaped.charAt(at) != '%';
            bytes.write(plain ? escaped.charAt(at) : HexFormat.fromHexDigits(escaped, at + 1, at + 3));
            at += plain ? 1 : 3;
        }
        return text(bytes.toByteArray(), 0, bytes.size());
    }

    public static Path path(String text) {
        if (isAscii(text)) {
            return Path.of(text);
        }
        var path = Path.of(text.startsWith("/") ? "/" : "");
        for (var name : text.split("/", -1)) {
            var escaped = HexFormat.of().withPrefix("%").formatHex(bytes(name));
            path = path.resolve(
                    isAscii(name)
                            ? Path.of(name)
                            : Path.of(URI.create("file:///" + escaped)).getFileName());
        }
        return path;
    }

    private static boolean isAscii(String text) {
        return text.chars().allMatch(letter -> letter < 0x80);
    }
}

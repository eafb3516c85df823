package dev.muster.api.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The one place where the bytes of a user's file become text. A file is in UTF-8, unless a byte-order mark says that it
 * is in UTF-16 or UTF-32. Nothing is guessed, and no byte is replaced. Pure.
 */
public final class FileText {

    private FileText() {}

    /** The text without its byte-order mark. */
    public static String decode(byte[] bytes) throws NotText {
        ByteOrderMark mark = mark(bytes);
        int start = mark == null ? 0 : mark.length();
        Charset charset = mark == null ? StandardCharsets.UTF_8 : Charset.forName(mark.getCharsetName());
        var decoded = CharBuffer.allocate(bytes.length);
        var result = charset.newDecoder().decode(ByteBuffer.wrap(bytes, start, bytes.length - start), decoded, true);
        String text = decoded.flip().toString();
        // Zero bytes are valid UTF-8, but only binary files and other encodings have them.
        int zero = text.indexOf('\0');
        if (zero >= 0 || result.isError()) {
            throw new NotText(charset, zero >= 0 ? text.substring(0, zero) : text);
        }
        return text;
    }

    /** Whether a byte-order mark says that the file is in UTF-16 or UTF-32. Few other programs can read such a file. */
    public static boolean isWide(byte[] bytes) {
        ByteOrderMark mark = mark(bytes);
        return mark != null && !mark.equals(ByteOrderMark.UTF_8);
    }

    private static @Nullable ByteOrderMark mark(byte[] bytes) {
        try (var in = BOMInputStream.builder()
                .setByteArray(bytes)
                .setByteOrderMarks(
                        ByteOrderMark.UTF_8,
                        ByteOrderMark.UTF_16LE,
                        ByteOrderMark.UTF_16BE,
                        ByteOrderMark.UTF_32LE,
                        ByteOrderMark.UTF_32BE)
                .get()) {
            return in.getBOM();
        } catch (IOException failure) {
            throw new UncheckedIOException("an array can always be read", failure);
        }
    }

    /** A file is in another encoding. The message has the line and what to do; the caller adds the file's name. */
    public static final class NotText extends IOException {
        private final String encoding;
        private final String before;

        private NotText(Charset charset, String before) {
            super("line " + (before + ".").lines().count() + " is not " + charset + " text: save the file as UTF-8");
            this.encoding = charset.name();
            this.before = before;
        }

        /** The encoding that the file had to be in. */
        public String encoding() {
            return encoding;
        }

        /** The text up to the first invalid byte. */
        public String before() {
            return before;
        }
    }
}

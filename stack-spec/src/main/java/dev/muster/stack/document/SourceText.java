package dev.muster.stack.document;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/**
 * Decodes a file in UTF-8, UTF-16 or UTF-32. YAML 1.2 (chapter 5.2) tells them apart by a byte-order mark, or by the
 * zeros around a first ASCII character. Any other encoding would be a guess, so it is reported as a problem, with its
 * position.
 */
public final class SourceText {

    private static final char MARK = '\uFEFF';
    private static final Charset WINDOWS = Charset.forName("windows-1252");

    private SourceText() {}

    /** The text without a byte-order mark; empty if a problem was added. */
    public static Optional<String> decode(String file, byte[] bytes, Problems problems) {
        Charset charset = charset(bytes);
        CharBuffer text = CharBuffer.allocate(bytes.length + 1);
        ByteBuffer input = ByteBuffer.wrap(bytes);
        var decoder = charset.newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        CoderResult result = decoder.decode(input, text, true);
        text.flip();
        int from = !text.isEmpty() && text.charAt(0) == MARK ? 1 : 0;
        String decoded = text.subSequence(from, text.length()).toString();
        if (!result.isError()) {
            return Optional.of(decoded);
        }
        Position at = Position.after(file, decoded);
        if (charset.equals(StandardCharsets.UTF_8)) {
            problems.add(at, "the text is not UTF-8: " + named(bytes[input.position()]), "save the file as UTF-8");
        } else {
            problems.add(at, "the text begins as " + charset + " but is invalid from here", "save the file as UTF-8");
        }
        return Optional.empty();
    }

    private static Charset charset(byte[] bytes) {
        if (begins(bytes, 0, 0, 0xFE, 0xFF) || begins(bytes, 0, 0, 0, -1)) {
            return Charset.forName("UTF-32BE");
        }
        if (begins(bytes, 0xFF, 0xFE, 0, 0) || begins(bytes, -1, 0, 0, 0)) {
            return Charset.forName("UTF-32LE");
        }
        if (begins(bytes, 0xFE, 0xFF) || begins(bytes, 0, -1)) {
            return StandardCharsets.UTF_16BE;
        }
        if (begins(bytes, 0xFF, 0xFE) || begins(bytes, -1, 0)) {
            return StandardCharsets.UTF_16LE;
        }
        return StandardCharsets.UTF_8;
    }

    /** Whether the bytes begin with the pattern, in which -1 stands for any byte except zero. */
    private static boolean begins(byte[] bytes, int... pattern) {
        if (bytes.length < pattern.length) {
            return false;
        }
        for (int i = 0; i < pattern.length; i++) {
            int found = Byte.toUnsignedInt(bytes[i]);
            if (pattern[i] < 0 ? found == 0 : found != pattern[i]) {
                return false;
            }
        }
        return true;
    }

    /** Names an invalid byte, with the character that it probably means in Windows-1252, a widely used code page. */
    private static String named(byte wrong) {
        String hex = String.format(Locale.ROOT, "byte 0x%02X", Byte.toUnsignedInt(wrong));
        String letter = new String(new byte[] {wrong}, WINDOWS);
        return Character.isISOControl(letter.charAt(0)) || letter.equals("\uFFFD")
                ? hex
                : hex + " (" + letter + " in Windows-1252)";
    }
}

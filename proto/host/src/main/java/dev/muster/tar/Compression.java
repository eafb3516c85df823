package dev.muster.tar;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPInputStream;

/** How an archive is compressed, as its first bytes tell. */
public enum Compression {
    NONE("", "no archive begins so"),
    GZIP("gzip", "\u001f\u008b"),
    ZSTD("zstd", "(\u00b5/\u00fd"),
    XZ("xz", "\u00fd7zXZ\0"),
    BZIP2("bzip2", "BZh");

    public static final int MAX_MAGIC = 6;

    private final String program;

    /** The magic bytes, one character per byte. */
    private final String magic;

    Compression(String program, String magic) {
        this.program = program;
        this.magic = magic;
    }

    /** Takes the first bytes of the archive, as many as are available. */
    public static Compression of(byte[] start) {
        String letters = new String(start, StandardCharsets.ISO_8859_1);
        for (Compression each : values()) {
            if (letters.startsWith(each.magic)) {
                return each;
            }
        }
        return NONE;
    }

    /** The stream without its compression. Needs Linux, and the format's program except for gzip. Closing leaves {@code sent} open. */
    public static InputStream uncompressed(InputStream sent) throws IOException {
        return uncompressed(sent, Decompressor::new);
    }

    /**
     * The stream without gzip's compression, if it has that, on any system.
     *
     * @param command the user's command that reads standard input, for the advice about other formats
     */
    public static InputStream withoutGzip(InputStream sent, String command) throws IOException {
        return uncompressed(sent, (found, _) -> {
            throw new TarFailure("the archive is compressed with " + found.program + ": unpack it first, as in `"
                    + found.program + " -dc FILE | " + command + "`");
        });
    }

    /** Reads the formats that Java's own library lacks. */
    private interface OtherFormats {
        InputStream open(Compression found, InputStream in) throws IOException;
    }

    private static InputStream uncompressed(InputStream sent, OtherFormats others) throws IOException {
        PushbackInputStream in = new PushbackInputStream(sent, MAX_MAGIC) {
            // The gzip reader calls this to see whether another member follows. Only reading can tell.
            @Override
            public int available() {
                return 1;
            }

            @Override
            public void close() {}
        };
        byte[] start = in.readNBytes(MAX_MAGIC);
        in.unread(start);
        Compression found = of(start);
        return switch (found) {
            case NONE -> in;
            case GZIP -> new GZIPInputStream(in, 1 << 16);
            case ZSTD, XZ, BZIP2 -> others.open(found, in);
        };
    }

    /** The program that decompresses this format. */
    public String program() {
        return program;
    }
}

package dev.muster.worker.image;

import java.nio.charset.StandardCharsets;

/** How an archive is compressed, as its first bytes tell. */
enum Compression {
    NONE("", "no archive begins so"),
    GZIP("gzip", "\u001f\u008b"),
    ZSTD("zstd", "(\u00b5/\u00fd"),
    XZ("xz", "\u00fd7zXZ\0"),
    BZIP2("bzip2", "BZh");

    static final int MAX_MAGIC = 6;

    private final String program;

    /** The magic bytes, one character per byte. */
    private final String magic;

    Compression(String program, String magic) {
        this.program = program;
        this.magic = magic;
    }

    /** @param start the first bytes of the archive, as many as are available */
    static Compression of(byte[] start) {
        String letters = new String(start, StandardCharsets.ISO_8859_1);
        for (Compression each : values()) {
            if (letters.startsWith(each.magic)) {
                return each;
            }
        }
        return NONE;
    }

    /** The program that decompresses this format. */
    String program() {
        return program;
    }
}

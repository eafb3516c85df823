package dev.muster.manager.dashboard;

import dev.muster.api.Digests;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Short hashes of texts: equal texts have equal hashes, and different texts in practice never do. */
final class Hashes {
    private static final int BYTES = 12;

    private Hashes() {}

    static String of(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    static String of(byte[]... parts) {
        var digest = Digests.sha256();
        for (byte[] part : parts) {
            digest.update(part);
        }
        return HexFormat.of().formatHex(digest.digest(), 0, BYTES);
    }
}

package dev.muster.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/**
 * Compresses responses for clients that accept gzip. Do not use it for responses with a secret: their size could reveal
 * it.
 */
public final class Gzip {
    /** Smaller answers fit into one packet as they are. */
    private static final int MIN_BYTES = 1024;

    /** RFC 9110, 12.5.3: the weight 0 refuses a coding. */
    private static final Pattern WANTED =
            Pattern.compile("\\bgzip\\b(?!\\s*;\\s*q=0(\\.0*)?\\s*(,|$))", Pattern.CASE_INSENSITIVE);

    private Gzip() {}

    public static boolean isAccepted(Exchange exchange) {
        return exchange.headers("Accept-Encoding").stream().anyMatch(WANTED.asPredicate());
    }

    /** Answers with status 200. */
    public static void respond(Exchange exchange, String contentType, byte[] body) throws IOException {
        exchange.responseHeader("Vary", "Accept-Encoding");
        if (body.length < MIN_BYTES || !isAccepted(exchange)) {
            exchange.respond(200, contentType, body);
            return;
        }
        var compressed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(compressed)) {
            out.write(body);
        }
        exchange.responseHeader("Content-Encoding", "gzip").respond(200, contentType, compressed.toByteArray());
    }
}

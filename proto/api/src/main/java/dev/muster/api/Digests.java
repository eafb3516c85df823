package dev.muster.api;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/** Content addresses: "sha256:…". */
public final class Digests {

    private static final Pattern FORM = Pattern.compile("sha256:[0-9a-f]{64}|sha512:[0-9a-f]{128}");

    private Digests() {}

    public static boolean wellFormed(String text) {
        return FORM.matcher(text).matches();
    }

    /** The algorithm is sha256 or sha512. */
    public static String of(byte[] bytes, String algorithm) {
        try {
            MessageDigest digest = MessageDigest.getInstance(algorithm.equals("sha512") ? "SHA-512" : "SHA-256");
            return algorithm + ":" + HexFormat.of().formatHex(digest.digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256 and SHA-512", e);
        }
    }

    public static boolean matches(byte[] bytes, String digest) {
        return of(bytes, digest.startsWith("sha512:") ? "sha512" : "sha256").equals(digest);
    }

    /** The SHA-256 of a stream's whole content. */
    public static String of(InputStream in) throws IOException {
        MessageDigest digest = sha256();
        byte[] buffer = new byte[1 << 16];
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            digest.update(buffer, 0, count);
        }
        return of(digest);
    }

    /** Completes a digest from {@link #sha256}. */
    public static String of(MessageDigest sha256) {
        return "sha256:" + HexFormat.of().formatHex(sha256.digest());
    }

    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** The name of the file system that the first {@code count} layers make (OCI image specification, "ChainID"). */
    public static String chainId(List<String> diffIds, int count) {
        // No layers make the same file system as an empty one, which is two blocks of zeros.
        String chain = count == 0 ? of(new byte[1024], "sha256") : diffIds.getFirst();
        for (int layer = 1; layer < count; layer++) {
            chain = of((chain + " " + diffIds.get(layer)).getBytes(StandardCharsets.UTF_8), "sha256");
        }
        return chain;
    }
}

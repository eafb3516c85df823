package dev.muster.cli.transport;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A private key in a PEM file, in any of the forms that OpenSSL writes: PKCS #8 (RFC 5208), PKCS #1 for RSA (RFC 8017)
 * and SEC 1 for elliptic curves (RFC 5915). The JDK reads only the first one, and Bouncy Castle would double the
 * time of a command (see {@code docs/start-up.md}).
 */
final class PemKey {

    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ((?:RSA |EC |ENCRYPTED )?)PRIVATE KEY-----(.*?)-----END", Pattern.DOTALL);

    private static final int SEQUENCE = 0x30;
    private static final int OCTETS = 0x04;
    private static final byte[] VERSION_0 = {2, 1, 0};

    private PemKey() {}

    /**
     * Reads a private key.
     *
     * @param certified the public key of the matching certificate
     */
    static PrivateKey read(byte[] pem, Path file, PublicKey certified) {
        Matcher block = BLOCK.matcher(new String(pem, StandardCharsets.ISO_8859_1));
        if (!block.find()) {
            throw new UnreachableFailure(file + " has no private key in PEM format (--tlskey)");
        }
        if (block.group(1).startsWith("ENCRYPTED") || block.group(2).contains("ENCRYPTED")) {
            throw new UnreachableFailure(file
                    + " is protected by a password, which Docker's clients do not support either. To remove the"
                    + " password, run: openssl pkey -in "
                    + file + " -out key.pem");
        }
        try {
            byte[] key = Base64.getMimeDecoder().decode(block.group(2));
            byte[] pkcs8 = block.group(1).isEmpty() ? key : pkcs8(key, certified);
            return KeyFactory.getInstance(certified.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            throw new UnreachableFailure(file + " has no private key of the same type as the certificate, "
                    + certified.getAlgorithm() + " (--tlskey)");
        }
    }

    /**
     * Converts an older form to PKCS #8, which is the algorithm identifier followed by the older form. The
     * certificate's key contains the same identifier.
     */
    private static byte[] pkcs8(byte[] key, PublicKey certified) {
        byte[] info = certified.getEncoded();
        int kind = contentAt(info, 0);
        int end = contentAt(info, kind) + lengthAt(info, kind);
        var content = new ByteArrayOutputStream();
        content.writeBytes(VERSION_0);
        content.write(info, kind, end - kind);
        content.writeBytes(element(OCTETS, key));
        return element(SEQUENCE, content.toByteArray());
    }

    private static int contentAt(byte[] der, int element) {
        int length = der[element + 1] & 0xff;
        return element + 2 + (length < 0x80 ? 0 : length & 0x7f);
    }

    private static int lengthAt(byte[] der, int element) {
        int length = der[element + 1] & 0xff;
        if (length < 0x80) {
            return length;
        }
        int sum = 0;
        for (byte digit : Arrays.copyOfRange(der, element + 2, contentAt(der, element))) {
            sum = (sum << 8) | (digit & 0xff);
        }
        return sum;
    }

    private static byte[] element(int tag, byte[] content) {
        var element = new ByteArrayOutputStream();
        element.write(tag);
        if (content.length > 0xff) {
            element.write(0x82);
            element.write(content.length >> 8);
        } else if (content.length > 0x7f) {
            element.write(0x81);
        }
        element.write(content.length);
        element.writeBytes(content);
        return element.toByteArray();
    }
}

package dev.muster.api.image;

import com.google.protobuf.ByteString;
import dev.muster.api.Digests;
import dev.muster.api.TrustedKey;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.EdDSAParameterSpec;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the public keys of cosign, and verifies signatures with them. Pure. */
public final class SigningKeys {
    public static final int MAX_FILE_BYTES = 64 << 10;

    private static final int MIN_RSA_BITS = 2048;
    private static final int SHORT_ID = 12;
    private static final String BEGIN = "-----BEGIN PUBLIC KEY-----";
    private static final String END = "-----END PUBLIC KEY-----";
    private static final Pattern BLOCK = Pattern.compile(BEGIN + "([^-]*)");

    private SigningKeys() {}

    /**
     * The keys in a text. Line ends, also as "\n" from a CI's variable, and the text around the keys do not matter.
     *
     * @throws IllegalArgumentException if it has none, a damaged one or a private one; the message quotes nothing
     */
    public static List<TrustedKey> parse(String text) {
        if (text.contains("PRIVATE KEY")) {
            throw new IllegalArgumentException(
                    "this is a private key: use the public key, cosign.pub (`cosign public-key --key FILE` prints it)");
        }
        if (text.length() > MAX_FILE_BYTES || !text.contains(BEGIN)) {
            throw new IllegalArgumentException(
                    "this is not a public key: a file such as cosign.pub begins with " + BEGIN);
        }
        return BLOCK.matcher(text)
                .results()
                .map(block -> key(block.group(1).replaceAll("\\s|\\\\[rn]", "")))
                .toList();
    }

    private static TrustedKey key(String base64) {
        try {
            var der = decode(Base64.getDecoder().decode(base64)).getEncoded();
            return TrustedKey.newBuilder()
                    .setId(HexFormat.of().formatHex(Digests.sha256().digest(der)))
                    .setDer(ByteString.copyFrom(der))
                    .build();
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the key is damaged, or is not ECDSA, Ed25519, or RSA with at least " + MIN_RSA_BITS + " bits", e);
        }
    }

    private static PublicKey decode(byte[] der) throws GeneralSecurityException {
        var failure = new InvalidKeySpecException("not a supported key");
        for (var algorithm : List.of("EC", "RSA", "Ed25519")) {
            try {
                var key = KeyFactory.getInstance(algorithm).generatePublic(new X509EncodedKeySpec(der));
                if (!(key instanceof RSAPublicKey rsa) || rsa.getModulus().bitLength() >= MIN_RSA_BITS) {
                    return key;
                }
            } catch (InvalidKeySpecException e) {
                failure.addSuppressed(e);
            }
        }
        throw failure;
    }

    public static String pem(TrustedKey key) {
        return BEGIN + "\n" + Base64.getEncoder().encodeToString(key.getDer().toByteArray()) + "\n" + END + "\n";
    }

    /** The keys as users see them. */
    public static String shortIds(List<TrustedKey> keys) {
        return keys.stream().map(key -> key.getId().substring(0, SHORT_ID)).collect(Collectors.joining(", "));
    }

    /** False also for a malformed signature. */
    public static boolean verifies(TrustedKey trusted, byte[] text, byte[] signature) {
        try {
            var key = decode(trusted.getDer().toByteArray());
            for (var verifier : verifiers(key)) {
                verifier.initVerify(key);
                verifier.update(text);
                if (verifier.verify(signature)) {
                    return true;
                }
            }
            return false;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    /** A signature does not name its hash, which depends on the key and on cosign's version. */
    private static List<Signature> verifiers(PublicKey key) throws GeneralSecurityException {
        if (key instanceof EdECPublicKey) {
            var prehashed = Signature.getInstance("Ed25519");
            prehashed.setParameter(new EdDSAParameterSpec(true));
            return List.of(Signature.getInstance("Ed25519"), prehashed);
        }
        var with = key instanceof RSAPublicKey ? "withRSA" : "withECDSA";
        return List.of(
                Signature.getInstance("SHA256" + with),
                Signature.getInstance("SHA384" + with),
                Signature.getInstance("SHA512" + with));
    }
}

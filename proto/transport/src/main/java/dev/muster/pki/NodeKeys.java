package dev.muster.pki;

import dev.muster.api.Digests;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.util.Arrays;
import java.util.Base64;

/** Key pairs of the cluster: ECDSA on P-256, everywhere. */
public final class NodeKeys {
    static final String SIGNATURE = "SHA256withECDSA";

    /** Order of the base point of P-256 (SEC 2, secp256r1): tells it from other 256-bit curves. */
    private static final BigInteger P256_ORDER =
            new BigInteger("ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551", 16);

    private static final int ID_BYTES = 16;

    private NodeKeys() {}

    public static KeyPair generate(SecureRandom random) {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), random);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new PkiFailure("this JVM cannot generate P-256 keys", e);
        }
    }

    /**
     * The id of the node that joins a cluster with this key: 128 bits of a hash of key and cluster id, in the usual
     * form of ids. Keys are random, so ids are too. A second request with the same key gets the same id.
     */
    public static String nodeId(PublicKey key, String clusterId) {
        var sha256 = Digests.sha256();
        sha256.update(clusterId.getBytes(StandardCharsets.UTF_8));
        sha256.update((byte) 0);
        return Base36.encode(Arrays.copyOf(sha256.digest(key.getEncoded()), ID_BYTES), Base36.WIDTH_128);
    }

    /** A public key as text: base64 of its DER. */
    public static String text(PublicKey key) {
        return Base64.getEncoder().encodeToString(key.getEncoded());
    }

    /**
     * The signature algorithm for a key. Node keys are on P-256, but a root that the user provides may have another
     * kind of key.
     */
    static String signature(PrivateKey key) {
        if (key instanceof ECPrivateKey ec) {
            return ec.getParams().getOrder().bitLength() > 256 ? "SHA384withECDSA" : SIGNATURE;
        }
        if (key.getAlgorithm().equals("RSA")) {
            return "SHA256withRSA";
        }
        throw new PkiFailure("only ECDSA and RSA keys are supported, not " + key.getAlgorithm());
    }

    static boolean isP256(PublicKey key) {
        return key instanceof ECPublicKey ec && ec.getParams().getOrder().equals(P256_ORDER);
    }

    /** Whether the two belong together. */
    static boolean match(PrivateKey key, PublicKey publicKey) {
        try {
            var probe = "muster".getBytes(StandardCharsets.US_ASCII);
            var signer = Signature.getInstance(signature(key));
            signer.initSign(key);
            signer.update(probe);
            var verifier = Signature.getInstance(signature(key));
            verifier.initVerify(publicKey);
            verifier.update(probe);
            return verifier.verify(signer.sign());
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}

package dev.muster.manager.control.sops;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.muster.api.text.LetterCase;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.KDF;
import javax.crypto.KeyAgreement;
import javax.crypto.spec.HKDFParameterSpec;

/** A stack's X25519 key, written as age does (c2sp.org/age). Users' files depend on the derivation, so it must never change. Pure. */
final class AgeKey {
    static final int BYTES = 32;

    private static final BigInteger BASE_POINT = BigInteger.valueOf(9);
    private static final String DIGITS = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
    private static final int[] GENERATOR = {0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3};

    private final byte[] secret;
    private final String publicKey;

    AgeKey(ByteString seed, String stack) {
        try {
            secret = KDF.getInstance("HKDF-SHA256")
                    .deriveData(HKDFParameterSpec.ofExtract()
                            .addIKM(seed.toByteArray())
                            .thenExpand(("muster stack key " + stack).getBytes(UTF_8), BYTES));
            var keys = KeyFactory.getInstance("X25519");
            var product = KeyAgreement.getInstance("X25519");
            product.init(keys.generatePrivate(new XECPrivateKeySpec(NamedParameterSpec.X25519, secret)));
            product.doPhase(keys.generatePublic(new XECPublicKeySpec(NamedParameterSpec.X25519, BASE_POINT)), true);
            publicKey = bech32("age", product.generateSecret());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java lacks HKDF or X25519", e);
        }
    }

    String publicKey() {
        return publicKey;
    }

    String privateKey() {
        return LetterCase.upper(bech32("age-secret-key-", secret));
    }

    /** BIP 173, for 32 bytes: 52 digits of five bits, and six of a checksum. */
    private static String bech32(String prefix, byte[] key) {
        var bits = new BigInteger(1, key).shiftLeft(4);
        int[] digits = IntStream.range(0, 52)
                .map(i -> bits.shiftRight(5 * (51 - i)).intValue() & 31)
                .toArray();
        int checksum = 1
                ^ Stream.of(
                                prefix.chars().map(c -> c >> 5),
                                IntStream.of(0),
                                prefix.chars().map(c -> c & 31),
                                IntStream.of(digits),
                                IntStream.of(new int[6]))
                        .flatMapToInt(part -> part)
                        .reduce(1, AgeKey::checksum);
        var text = new StringBuilder(prefix).append('1');
        IntStream.concat(IntStream.of(digits), IntStream.range(0, 6).map(i -> (checksum >> (5 * (5 - i))) & 31))
                .forEach(digit -> text.append(DIGITS.charAt(digit)));
        return text.toString();
    }

    private static int checksum(int sum, int digit) {
        int next = ((sum & 0x1ffffff) << 5) ^ digit;
        for (int i = 0; i < GENERATOR.length; i++) {
            next ^= ((sum >> (25 + i)) & 1) * GENERATOR[i];
        }
        return next;
    }
}

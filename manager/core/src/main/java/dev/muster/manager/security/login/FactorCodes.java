package dev.muster.manager.security.login;

import com.google.protobuf.ByteString;
import dev.muster.api.Digests;
import dev.muster.api.SecondFactor;
import dev.muster.api.Timestamps;
import dev.muster.api.text.LetterCase;
import dev.muster.host.Backoff;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.util.encoders.Base32;

/** The rules of a second factor: which codes it accepts, and how long it waits after wrong ones. Pure. */
public final class FactorCodes {
    /** 160 bits, as RFC 4226 recommends. */
    private static final int KEY_BYTES = 20;

    /** 80 bits cannot be guessed, even from their digest. */
    private static final int RECOVERY_BYTES = 10;

    private static final int RECOVERY_CODES = 10;
    private static final int FREE_FAILURES = 5;

    /** Three codes in a million are right, so somebody who knows the password must get only a few tries a day. */
    private static final Backoff DELAY = new Backoff(Duration.ofSeconds(30), Duration.ofDays(1));

    private FactorCodes() {}

    /** A key in Base32, as apps take it. */
    public static String newKey(SecureRandom random) {
        return secret(random, KEY_BYTES);
    }

    public static List<String> newRecoveryCodes(SecureRandom random) {
        return Stream.generate(() -> LetterCase.lower(grouped(secret(random, RECOVERY_BYTES), "-")))
                .limit(RECOVERY_CODES)
                .toList();
    }

    private static String secret(SecureRandom random, int length) {
        var bytes = new byte[length];
        random.nextBytes(bytes);
        return Base32.toBase32String(bytes);
    }

    /** In groups of four, for people who type it. */
    public static String grouped(String text, String separator) {
        return text.replaceAll("(.{4})(?=.)", "$1" + separator);
    }

    /** A new factor, whose first code is used up; empty unless the code shows that the user's app has the key. */
    public static Optional<SecondFactor> create(String key, String code, List<String> recoveryCodes, Instant now) {
        if (!key.matches("[A-Z2-7]{32}")) {
            return Optional.empty();
        }
        var factor = SecondFactor.newBuilder().setKey(ByteString.copyFrom(Base32.decode(key)));
        return use(factor.build(), code, now)
                .map(used -> used.toBuilder()
                        .addAllRecoveryCodes(
                                recoveryCodes.stream().map(FactorCodes::digest).toList())
                        .build());
    }

    /**
     * The factor with the code used up; empty if it does not accept the code. A recovery code works even during a
     * delay, so that somebody who guesses cannot lock the user out.
     */
    public static Optional<SecondFactor> use(SecondFactor factor, String code, Instant now) {
        var next = factor.toBuilder().clearFailures().clearFailedAt();
        var digest = digest(code);
        if (factor.getRecoveryCodesList().contains(digest)) {
            var others = factor.getRecoveryCodesList().stream().filter(one -> !one.equals(digest));
            return Optional.of(next.clearRecoveryCodes()
                    .addAllRecoveryCodes(others.toList())
                    .build());
        }
        long step = Totp.stepOf(factor.getKey().toByteArray(), plain(code), now).orElse(0);
        return step > factor.getLastStep() && !delay(factor, now).isPositive()
                ? Optional.of(next.setLastStep(step).build())
                : Optional.empty();
    }

    /** Whether it has the form of a recovery code. */
    public static boolean isLikeRecoveryCode(String code) {
        return plain(code).length() == RECOVERY_BYTES * Byte.SIZE / 5;
    }

    public static SecondFactor failed(SecondFactor factor, Instant now) {
        return factor.toBuilder()
                .setFailures(factor.getFailures() + 1)
                .setFailedAt(Timestamps.of(now))
                .build();
    }

    /** How long the app's codes are refused from now on; not positive if they are accepted. */
    public static Duration delay(SecondFactor factor, Instant now) {
        if (factor.getFailures() < FREE_FAILURES) {
            return Duration.ZERO;
        }
        var delay = DELAY.after(factor.getFailures() - FREE_FAILURES + 1L);
        return Duration.between(now, Timestamps.instant(factor.getFailedAt()).plus(delay));
    }

    private static String plain(String code) {
        return LetterCase.lower(code.replaceAll("[\\s-]", ""));
    }

    private static ByteString digest(String code) {
        return ByteString.copyFrom(Digests.sha256().digest(plain(code).getBytes(StandardCharsets.UTF_8)));
    }
}

package dev.muster.manager.security.login;

import com.google.protobuf.ByteString;
import dev.muster.api.PasswordHash;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * Hashes passwords with Argon2id, and checks them. A check takes 19 MiB and tens of milliseconds of processor time, so
 * only two run concurrently and only a few may wait. Thread-safe; blocks.
 */
public final class Passwords {
    /** The minimum that OWASP's Password Storage Cheat Sheet recommends for Argon2id. */
    private static final int MEMORY_KIB = 19 * 1024;

    private static final int ROUNDS = 2;
    private static final int HASH_BYTES = 32;
    private static final int SALT_BYTES = 16;
    private static final int AT_ONCE = 2;
    private static final int WAITING = 16;

    private final SecureRandom random;
    private final Semaphore admitted = new Semaphore(AT_ONCE + WAITING);
    private final Semaphore working = new Semaphore(AT_ONCE);

    /** A dummy hash, so that checking an unknown name takes as long as checking a known one. */
    private final PasswordHash nobody;

    public Passwords(SecureRandom random) {
        this.random = random;
        this.nobody = PasswordHash.newBuilder()
                .setHash(bytes(HASH_BYTES))
                .setSalt(bytes(SALT_BYTES))
                .setMemoryKib(MEMORY_KIB)
                .setRounds(ROUNDS)
                .build();
    }

    private ByteString bytes(int count) {
        var bytes = new byte[count];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    /** The hash to store; empty if there are too many concurrent requests. */
    public Optional<PasswordHash> keep(String password) {
        var made = nobody.toBuilder().setSalt(bytes(SALT_BYTES)).build();
        return limited(() -> made.toBuilder()
                .setHash(ByteString.copyFrom(hash(password, made)))
                .build());
    }

    /**
     * Whether the password is correct; empty if there are too many concurrent requests.
     *
     * @param stored empty if there is no such user
     */
    public Optional<Boolean> check(String password, Optional<PasswordHash> stored) {
        var expected = stored.orElse(nobody);
        return limited(() -> MessageDigest.isEqual(
                        hash(password, expected), expected.getHash().toByteArray())
                && stored.isPresent());
    }

    private <T> Optional<T> limited(Supplier<T> work) {
        if (!admitted.tryAcquire()) {
            return Optional.empty();
        }
        try {
            working.acquireUninterruptibly();
            try {
                return Optional.of(work.get());
            } finally {
                working.release();
            }
        } finally {
            admitted.release();
        }
    }

    private static byte[] hash(String password, PasswordHash how) {
        var generator = new Argon2BytesGenerator();
        generator.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withSalt(how.getSalt().toByteArray())
                .withMemoryAsKB(how.getMemoryKib())
                .withIterations(how.getRounds())
                .withParallelism(1)
                .build());
        var hash = new byte[HASH_BYTES];
        generator.generateBytes(password.getBytes(StandardCharsets.UTF_8), hash);
        return hash;
    }
}

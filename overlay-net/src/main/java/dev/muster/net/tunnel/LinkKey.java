package dev.muster.net.tunnel;

import com.google.protobuf.ByteString;
import dev.muster.host.AtomicFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.random.RandomGenerator;
import org.bouncycastle.math.ec.rfc7748.X25519;

/**
 * The key of one WireGuard link. A new key is first announced, and used only when the managers pass it on, so no node
 * is cut off while the managers are down. The private keys are in a file below the run directory, which is in memory.
 * Not thread-safe.
 */
final class LinkKey {
    static final int BYTES = X25519.SCALAR_SIZE;

    private final Path file;
    private byte[] used = new byte[BYTES];
    private byte[] newest = new byte[BYTES];
    private long createdInPeriod;
    private ByteString announced = ByteString.EMPTY;

    private LinkKey(Path file) {
        this.file = file;
    }

    /** The key of an earlier daemon, or a new one. */
    static LinkKey open(Path file, ActiveLink now, RandomGenerator random) {
        var key = new LinkKey(file);
        try {
            var saved = ByteBuffer.wrap(Files.exists(file) ? Files.readAllBytes(file) : new byte[0]);
            if (saved.remaining() == 2 * BYTES + Long.BYTES) {
                key.createdInPeriod = saved.get(key.used).get(key.newest).getLong();
                key.announce();
            } else {
                var first = generate(random);
                key.save(first, first, now.number());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
        return key;
    }

    /** The public half of the newest key. */
    ByteString announced() {
        return announced;
    }

    /** The private half of the key in use, as {@code wg} reads it. */
    String secret() {
        return Base64.getEncoder().encodeToString(used);
    }

    /** Announces a new key, once per period. */
    void renew(ActiveLink now, RandomGenerator random) {
        if (createdInPeriod != now.number() && Arrays.equals(used, newest)) {
            save(used, generate(random), now.number());
        }
    }

    /** Notes that the managers have passed this public key on to the other nodes. */
    void distributed(ByteString key) {
        if (key.equals(announced) && !Arrays.equals(used, newest)) {
            save(newest, newest, createdInPeriod);
        }
    }

    private static byte[] generate(RandomGenerator random) {
        var key = new byte[BYTES];
        random.nextBytes(key);
        return key;
    }

    private void save(byte[] toUse, byte[] toAnnounce, long period) {
        try {
            AtomicFiles.replaceWithoutSync(
                    file,
                    ByteBuffer.allocate(2 * BYTES + Long.BYTES)
                            .put(toUse)
                            .put(toAnnounce)
                            .putLong(period)
                            .array());

        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
        used = toUse;
        newest = toAnnounce;
        createdInPeriod = period;
        announce();
    }

    private void announce() {
        // The base point of RFC 7748. The library's shortcut for it first computes large tables.
        var base = new byte[BYTES];
        base[0] = 9;
        var point = new byte[BYTES];
        X25519.scalarMult(newest, 0, base, 0, point, 0);
        announced = ByteString.copyFrom(point);
    }
}

package dev.muster.api;

import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The sources of time and randomness for all other code. Only the main class names real ones.
 *
 * @param clock wall-clock time, for stored timestamps
 * @param nanoTime monotonic time, for timeouts
 * @param random for ids, jitter and arbitrary choices; not thread-safe, so split it for each thread
 * @param secureRandom for keys and tokens, and for ids that several threads draw
 */
public record TimeAndRandomness(
        InstantSource clock,
        LongSupplier nanoTime,
        RandomGenerator.SplittableGenerator random,
        SecureRandom secureRandom) {
    /** A copy with a split random generator, for another part of the process. */
    public TimeAndRandomness split() {
        return new TimeAndRandomness(clock, nanoTime, random.split(), secureRandom);
    }
}

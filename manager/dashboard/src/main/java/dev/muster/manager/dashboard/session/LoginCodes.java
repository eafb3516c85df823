package dev.muster.manager.dashboard.session;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;

/** One-time login codes that are valid for ten minutes. They exist only in this manager's memory. Any thread. */
public final class LoginCodes {
    static final Duration LIFETIME = Duration.ofMinutes(10);
    private static final int MAX = 100;
    private static final int BYTES = 16;

    private final SecureRandom random;
    private final InstantSource clock;
    private final Map<String, Instant> ends = new LinkedHashMap<>();

    public LoginCodes(SecureRandom random, InstantSource clock) {
        this.random = random;
        this.clock = clock;
    }

    public synchronized String make() {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        String code = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        Instant now = clock.instant();
        ends.values().removeIf(now::isAfter);
        if (ends.size() >= MAX) {
            ends.remove(ends.keySet().iterator().next());
        }
        ends.put(code, now.plus(LIFETIME));
        return code;
    }

    /** Consumes the code, and returns whether it was valid. */
    public synchronized boolean use(String code) {
        Instant end = ends.remove(code);
        return end != null && clock.instant().isBefore(end);
    }
}

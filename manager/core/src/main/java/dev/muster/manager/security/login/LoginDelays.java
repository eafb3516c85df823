package dev.muster.manager.security.login;

import dev.muster.api.Names;
import dev.muster.host.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The delay after failed logins. Failures are counted per pair of name and address, because all containers of a node
 * share one address, and a stranger must not lock a user out by guessing from elsewhere. Nobody is locked out
 * permanently. Thread-safe.
 */
public final class LoginDelays {
    private static final int FREE_FAILURES = 5;
    private static final Duration FIRST = Duration.ofSeconds(1);
    private static final Duration MAX_DURATION = Duration.ofSeconds(60);

    /** After this time without a failure, the count is reset. */
    private static final Duration MEMORY = Duration.ofMinutes(15);

    /** The maximum number of entries; the oldest are dropped first. */
    private static final int MAX = 10_000;

    private static final int GROUPS_OF_SUBNET = 4;

    private record Failures(int count, Instant last) {}

    private final Map<String, Failures> failures = new LinkedHashMap<>();

    /** How long to wait from now on; zero if not at all. */
    public synchronized Duration wait(String name, String address, Instant now) {
        var known = failures.get(key(name, address));
        if (known == null || known.count() < FREE_FAILURES) {
            return Duration.ZERO;
        }
        var delay = new Backoff(FIRST, MAX_DURATION).after(known.count() - FREE_FAILURES + 1L);
        var left = Duration.between(now, known.last().plus(delay));
        // A clock that was set back must not keep anybody out for longer.
        return left.isNegative() || left.compareTo(MAX_DURATION) > 0 ? Duration.ZERO : left;
    }

    public synchronized void failed(String name, String address, Instant now) {
        failures.values().removeIf(old -> old.last().plus(MEMORY).isBefore(now));
        var key = key(name, address);
        var before = failures.remove(key);
        if (failures.size() >= MAX) {
            failures.remove(failures.keySet().iterator().next());
        }
        failures.put(key, new Failures(before == null ? 1 : before.count() + 1, now));
    }

    public synchronized void succeeded(String name, String address) {
        failures.remove(key(name, address));
    }

    private static String key(String name, String address) {
        return subnet(address) + " " + Names.key(name);
    }

    /** A client with an IPv6 address controls its whole /64. */
    private static String subnet(String address) {
        if (address.indexOf(':') < 0) {
            return address;
        }
        var groups = address.split(":", -1);
        return String.join(":", Arrays.asList(groups).subList(0, Math.min(groups.length, GROUPS_OF_SUBNET)));
    }
}

package dev.muster.manager.monitoring.metrics;

import java.lang.ref.SoftReference;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Results of the last scrape, by the parts of the state that they were computed from. These parts are immutable, so the same instance gives
 * the same result. The results keep an old state alive, so they are dropped when memory is short. One thread at a time.
 */
final class ScrapeCache<K, V> {
    private SoftReference<IdentityHashMap<K, V>> last = new SoftReference<>(new IdentityHashMap<>());

    /** Begins a scrape. Results that it does not ask for are forgotten. */
    Round next() {
        var round = new Round(Objects.requireNonNullElseGet(last.get(), IdentityHashMap::new));
        last = new SoftReference<>(round.now);
        return round;
    }

    /** One scrape. */
    final class Round {
        private final IdentityHashMap<K, V> before;
        private final IdentityHashMap<K, V> now;

        private Round(IdentityHashMap<K, V> before) {
            this.before = before;
            this.now = new IdentityHashMap<>(before.size());
        }

        /** The last result for this instance if it still holds, else a new one. */
        V of(K part, Predicate<V> holds, Supplier<V> compute) {
            var known = before.get(part);
            var result = known != null && holds.test(known) ? known : compute.get();
            now.put(part, result);
            return result;
        }
    }
}

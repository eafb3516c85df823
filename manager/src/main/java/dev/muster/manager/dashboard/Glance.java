package dev.muster.manager.dashboard;

import dev.muster.manager.dashboard.view.Moment;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** A page cache that all viewers share: each page is built at most once a second. Any thread. */
final class Glance {
    private static final Duration FRESH = Duration.ofSeconds(1);

    /**
     * The maximum number of cached addresses per second. More indicate a script, and those pages are built for each
     * request.
     */
    private static final int MAX_PAGES = 500;

    private record Seen(Moment moment, Map<String, String> pages) {}

    private final Sight sight;
    private Optional<Seen> last = Optional.empty();
    private boolean stale;

    Glance(Sight sight) {
        this.sight = sight;
    }

    /** Clears the cache, so that a user sees their own change immediately. */
    synchronized void forget() {
        stale = true;
    }

    /** The page for this key, from the cache or newly built. */
    String page(String key, Function<Moment, String> make) {
        Seen seen = seen();
        return seen.pages().size() < MAX_PAGES
                ? seen.pages().computeIfAbsent(key, _ -> make.apply(seen.moment()))
                : make.apply(seen.moment());
    }

    private synchronized Seen seen() {
        var now = sight.clock().instant();
        if (stale
                || last.filter(seen -> now.isBefore(seen.moment().now().plus(FRESH)))
                        .isEmpty()) {
            var state = sight.state().get();
            var usage = sight.usage().latest();
            var moment = last.map(Seen::moment).orElseGet(() -> Moment.of(ClusterState.EMPTY, usage, now));
            last = Optional.of(
                    new Seen(moment.next(state, usage, now, sight.failures().get()), new ConcurrentHashMap<>()));
            stale = false;
        }
        return last.orElseThrow();
    }
}

package dev.muster.manager.dashboard;

import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** A page cache that all viewers share: each page is built at most once a second. Any thread. */
final class PageCache {
    private static final Duration FRESH = Duration.ofSeconds(1);

    /**
     * The maximum number of cached addresses per second. More indicate a script, and those pages are built for each
     * request.
     */
    private static final int MAX_PAGES = 500;

    private record Seen(PageModel model, Map<String, String> pages) {}

    private final DashboardContext context;
    private Optional<Seen> last = Optional.empty();
    private boolean stale;

    PageCache(DashboardContext context) {
        this.context = context;
    }

    /** Clears the cache, so that a user sees their own change immediately. */
    synchronized void forget() {
        stale = true;
    }

    /** The page for this key, from the cache or newly built. */
    String page(String key, Function<PageModel, String> make) {
        Seen seen = seen();
        return seen.pages().size() < MAX_PAGES
                ? seen.pages().computeIfAbsent(key, _ -> make.apply(seen.model()))
                : make.apply(seen.model());
    }

    private synchronized Seen seen() {
        var now = context.clock().instant();
        if (stale
                || last.filter(seen -> now.isBefore(seen.model().now().plus(FRESH)))
                        .isEmpty()) {
            var state = context.state().get();
            var usage = context.usage().latest();
            var model = last.map(Seen::model).orElseGet(() -> PageModel.of(ClusterState.EMPTY, usage, now));
            last = Optional.of(
                    new Seen(model.next(state, usage, now, context.failures().get()), new ConcurrentHashMap<>()));
            stale = false;
        }
        return last.orElseThrow();
    }
}

package dev.muster.manager.dashboard;

import dev.muster.manager.control.gate.Views;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * A page cache that callers with the same view of the cluster share: each page is built at most once a second. Any
 * thread.
 */
final class PageCache {
    private static final Duration FRESH = Duration.ofSeconds(1);

    /**
     * The maximum number of cached addresses per second. More indicate a script, and those pages are built for each
     * request.
     */
    private static final int MAX_PAGES = 500;

    /** The model of a view outlasts its pages, because the next model is built from it. */
    private static final Duration KEPT = Duration.ofMinutes(1);

    private record Entry(PageModel model, Map<String, String> pages, Instant expires) {}

    private final DashboardContext context;
    private final Map<String, Entry> byView = new HashMap<>();

    PageCache(DashboardContext context) {
        this.context = context;
    }

    /** Clears the cache, so that a user sees their own change immediately. */
    synchronized void clear() {
        byView.replaceAll((_, entry) -> new Entry(entry.model(), entry.pages(), Instant.MIN));
    }

    /** The page for this view and key, from the cache or newly built. */
    String page(Views.View view, String key, Function<PageModel, String> render) {
        Entry entry = entry(view);
        return entry.pages().size() < MAX_PAGES
                ? entry.pages().computeIfAbsent(key, _ -> render.apply(entry.model()))
                : render.apply(entry.model());
    }

    private synchronized Entry entry(Views.View view) {
        Instant now = context.clock().instant();
        Entry entry = byView.get(view.key());
        if (entry == null || !now.isBefore(entry.expires())) {
            ClusterState state = view.state();
            var usage = view.usage();
            var failures = new HashMap<>(context.failures().get());
            failures.keySet().removeIf(service -> state.service(service).isEmpty());
            PageModel last = entry == null ? PageModel.of(ClusterState.EMPTY, usage, now) : entry.model();
            entry = new Entry(last.next(state, usage, now, failures), new ConcurrentHashMap<>(), now.plus(FRESH));
            byView.values().removeIf(other -> now.isAfter(other.model().now().plus(KEPT)));
            byView.put(view.key(), entry);
        }
        return entry;
    }
}

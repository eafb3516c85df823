package dev.muster.manager.dashboard.view;

import dev.muster.api.Names;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.text.Words;
import java.util.Collection;
import java.util.List;

/**
 * The services that use something, by name. A setting of routes that uses a secret is named by its flag.
 *
 * @param more the number of services that are not named
 */
public record UsedBy(List<String> services, int more) {
    private static final int MAX = 6;

    public static UsedBy of(Collection<String> services) {
        List<String> sorted = services.stream().distinct().sorted().toList();
        return new UsedBy(sorted.stream().limit(MAX).toList(), Math.max(0, sorted.size() - MAX));
    }

    public static UsedBy of(ClusterState state, ObjectKey key) {
        return of(state.servicesUsing(key).values().stream()
                .filter(service -> !service.getPendingDelete())
                .map(Names::of)
                .toList());
    }

    public static String link(String name) {
        return name.startsWith("--") ? "/settings" : "/services/" + name;
    }

    public boolean isNone() {
        return services.isEmpty();
    }

    public int count() {
        return services.size() + more;
    }

    /** For filters and sentences. */
    public String text() {
        return isNone()
                ? "not used"
                : more == 0 ? Words.list(services) : String.join(", ", services) + " and " + more + " more";
    }
}

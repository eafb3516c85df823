package dev.muster.manager.dashboard.view;

import dev.muster.api.Cluster;
import dev.muster.api.ClusterName;
import dev.muster.manager.control.user.MetricsTokens;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Age;
import dev.muster.rpc.UserRole;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The frame around each page.
 *
 * @param page the first part of its path, empty for the overview
 * @param host which manager answers
 * @param counters the problems under each link of the side bar
 *
 * @param hasAccounts whether anybody can sign in with a password
 * @param freshness how reliable the page's data is
 */
public record Frame(
        String cluster,
        String page,
        String host,
        Age now,
        UserRole role,
        Map<NavItem, Counter> counters,
        boolean hasAccounts,
        Summary summary,
        Freshness freshness) {

    /** How many problems there are, and the mark of the worst. */
    public record Counter(int problems, Mark mark) {}

    public Counter counter(NavItem item) {
        return counters.getOrDefault(item, new Counter(0, Mark.OK));
    }

    /** The link of the side bar under which the page belongs. */
    public Optional<NavItem> place() {
        return Stream.of(NavItem.values()).filter(this::isUnder).findFirst();
    }

    public boolean isUnder(NavItem item) {
        return item.contains(page);
    }

    /** Whether the reader's role includes another. */
    public boolean may(UserRole other) {
        return role.includes(other);
    }

    public static Frame of(
            PageModel model, String page, String host, UserRole role, Summary summary, Freshness freshness) {
        ClusterState state = model.state();
        Instant now = model.now();
        String name = state.cluster().map(Frame::name).orElse("Muster");
        return new Frame(
                name,
                page,
                host,
                new Age(freshness.asOf().orElse(now), now),
                role,
                counters(model),
                state.users().values().stream().anyMatch(MetricsTokens::isPerson),
                freshness
                        .summary()
                        .map(outage ->
                                page.isEmpty() || page.equals("health") ? outage : dated(summary, freshness, now))
                        .orElse(new Summary(
                                summary.mark(),
                                PageText.of(summary.sentence()),
                                PageText.of(summary.more()),
                                summary.title())),
                freshness);
    }

    /** The overview counts all problems, which come worst first. */
    private static Map<NavItem, Counter> counters(PageModel model) {
        var counters = new EnumMap<NavItem, Counter>(NavItem.class);
        for (var group : model.groups()) {
            for (var item : List.of(NavItem.OVERVIEW, NavItem.of(group.cause()))) {
                counters.merge(
                        item, new Counter(1, group.mark()), (all, _) -> new Counter(all.problems() + 1, all.mark()));
            }
        }
        return counters;
    }

    /** A cluster without a name is told from others by the beginning of its id. */
    private static String name(Cluster cluster) {
        String name = ClusterName.of(cluster.getSpec());
        String id = cluster.getId();
        return name.isEmpty() ? "Muster " + id.substring(0, Math.min(5, id.length())) : name;
    }

    /** Old data must not read as good news of the present. */
    private static Summary dated(Summary summary, Freshness freshness, Instant now) {
        return summary.mark() == Mark.OK
                ? new Summary(
                        Mark.NEUTRAL,
                        "As of " + new Age(freshness.asOf().orElse(now), now).clock() + ": " + summary.sentence(),
                        summary.more(),
                        summary.title())
                : summary;
    }
}

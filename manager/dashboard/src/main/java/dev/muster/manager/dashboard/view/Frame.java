package dev.muster.manager.dashboard.view;

import dev.muster.api.Cluster;
import dev.muster.api.ClusterName;
import dev.muster.manager.control.user.MetricsTokens;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Age;
import dev.muster.rpc.UserRole;
import java.time.Instant;

/**
 * The frame around each page.
 *
 * @param page the first part of its path, empty for the overview
 * @param host which manager answers
 * @param services the number of services that need attention
 * @param nodes the number of nodes that are down
 * @param routes the number of routes that need attention
 * @param hasAccounts whether anybody can sign in with a password
 * @param freshness how reliable the page's data is
 */
public record Frame(
        String cluster,
        String page,
        String host,
        Age now,
        UserRole role,
        long services,
        long nodes,
        long routes,
        boolean hasAccounts,
        Summary summary,
        Freshness freshness) {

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
                model.services().stream()
                        .filter(service -> service.mark().isTrouble())
                        .count(),
                state.nodes().values().stream()
                        .filter(node -> Nodes.mark(node).isTrouble())
                        .count(),
                model.routes().stream()
                        .filter(route -> route.mark().isTrouble())
                        .count(),
                state.users().values().stream().anyMatch(MetricsTokens::isPerson),
                freshness
                        .summary()
                        .map(outage ->
                                page.isEmpty() || page.equals("health") ? outage : dated(summary, freshness, now))
                        .orElse(summary),
                freshness);
    }

    /** A cluster without a name is told from others by the beginning of its id. */
    private static String name(Cluster cluster) {
        String name = ClusterName.of(cluster.getSpec());
        return name.isEmpty()
                ? "Muster "
                        + cluster.getId()
                                .substring(0, Math.min(5, cluster.getId().length()))
                : name;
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

package dev.muster.manager.dashboard.view;

import dev.muster.manager.state.ClusterState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A volume's page: where its data is, and which services need it. Pure.
 *
 * @param locations nodes on which it has content or is mounted
 * @param more the number of such nodes that are not shown
 */
public record VolumeView(Summary summary, String name, String driver, UsedBy users, List<Location> locations, int more)
        implements PageView {
    private static final int MAX_LOCATIONS = 100;

    /**
     * The volume on one node.
     *
     * @param fields the fields that a form sends for it
     */
    public record Location(VolumesView.Location node, Map<String, String> fields) {}

    /** Empty if no node has such a volume and no service uses one. */
    public static Optional<VolumeView> of(ClusterState state, String name) {
        var use = VolumesView.uses(state).getOrDefault(name, new VolumesView.Use());
        List<VolumesView.Location> locations = VolumesView.locations(state, name, use);
        return use.services().isEmpty() && locations.isEmpty()
                ? Optional.empty()
                : Optional.of(of(VolumesView.row(state, name, use), locations));
    }

    private static VolumeView of(VolumesView.Row row, List<VolumesView.Location> locations) {
        String where = locations.isEmpty()
                ? row.name() + " is empty on every node."
                : row.name() + " is on "
                        + (locations.size() <= 3
                                ? Words.list(locations.stream()
                                        .map(VolumesView.Location::name)
                                        .toList())
                                : locations.size() + " nodes")
                        + ".";
        Mark mark = !locations.isEmpty()
                        && locations.stream()
                                .allMatch(location -> location.mark().isTrouble())
                ? Mark.WARN
                : locations.isEmpty() ? Mark.NEUTRAL : Mark.OK;
        return new VolumeView(
                new Summary(
                        mark,
                        where,
                        row.users().isNone()
                                ? "No service uses it."
                                : row.users().text()
                                        + (row.users().count() == 1 ? " uses it." : " use it.")
                                        + (locations.size() > 1 ? " Each node has data of its own." : ""),
                        row.name()),
                row.name(),
                row.driver(),
                row.users(),
                locations.stream()
                        .limit(MAX_LOCATIONS)
                        .map(location -> new Location(
                                location,
                                Map.of(
                                        "node",
                                        location.id(),
                                        "host",
                                        location.name(),
                                        "volume",
                                        row.name(),
                                        "needed",
                                        row.users().isNone()
                                                ? ""
                                                : "service " + row.users().text())))
                        .toList(),
                Math.max(0, locations.size() - MAX_LOCATIONS));
    }
}

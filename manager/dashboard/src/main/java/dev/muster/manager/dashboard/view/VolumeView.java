package dev.muster.manager.dashboard.view;

import dev.muster.manager.state.ClusterState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A volume's page: where its data is, and which services need it. Pure.
 *
 * @param places nodes on which it has content or is mounted
 * @param more the number of such nodes that are not shown
 */
public record VolumeView(Summary say, String name, String driver, UsedBy users, List<Place> places, int more) {
    private static final int MAX_PLACES = 100;

    /**
     * The volume on one node.
     *
     * @param fields the fields that a form sends for it
     */
    public record Place(VolumesView.Place node, Map<String, String> fields) {}

    /** Empty if no node has such a volume and no service uses one. */
    public static Optional<VolumeView> of(ClusterState state, String name) {
        var use = VolumesView.uses(state).getOrDefault(name, new VolumesView.Use());
        List<VolumesView.Place> places = VolumesView.places(state, name, use);
        return use.services().isEmpty() && places.isEmpty()
                ? Optional.empty()
                : Optional.of(of(VolumesView.row(state, name, use), places));
    }

    private static VolumeView of(VolumesView.Row row, List<VolumesView.Place> places) {
        String where = places.isEmpty()
                ? row.name() + " is empty on every node."
                : row.name() + " is on "
                        + (places.size() <= 3
                                ? Words.list(places.stream()
                                        .map(VolumesView.Place::name)
                                        .toList())
                                : places.size() + " nodes")
                        + ".";
        Mark mark = !places.isEmpty()
                        && places.stream().allMatch(place -> place.mark().isTrouble())
                ? Mark.WARN
                : places.isEmpty() ? Mark.NOT : Mark.OK;
        return new VolumeView(
                new Summary(
                        mark,
                        where,
                        row.users().isNone()
                                ? "No service uses it."
                                : row.users().text()
                                        + (row.users().count() == 1 ? " uses it." : " use it.")
                                        + (places.size() > 1 ? " Each node has data of its own." : ""),
                        row.name()),
                row.name(),
                row.driver(),
                row.users(),
                places.stream()
                        .limit(MAX_PLACES)
                        .map(place -> new Place(
                                place, Map.of("node", place.id(), "host", place.name(), "volume", row.name())))
                        .toList(),
                Math.max(0, places.size() - MAX_PLACES));
    }
}

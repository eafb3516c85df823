package dev.muster.manager.dashboard.view.volume;

import dev.muster.api.HealthProblem;
import dev.muster.api.Volume;
import dev.muster.manager.dashboard.view.Fix;
import dev.muster.manager.dashboard.view.MissingLabel;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Problem;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.UsedBy;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.storage.VolumeGroup;
import dev.muster.manager.text.Words;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A volume's page: where its data is, and which services need it. Pure.
 *
 * @param locations nodes on which it has content or is mounted
 * @param more the number of such nodes that are not shown
 * @param copies one, or one for each node that has its own volume of the name and a record of it
 */
public record VolumeView(
        Summary summary,
        String name,

        UsedBy users,
        List<Location> locations,
        int more,
        List<Problem> problems,
        Optional<MissingLabel> standbyLabel,
        List<VolumeCopies> copies)
        implements PageView {
    private static final int MAX_LOCATIONS = 100;
    private static final int MAX_RECORDS = 20;

    /**
     * The volume on one node.
     *
     * @param unused whether the node only has data of that name, while the volume's home is elsewhere
     * @param fields the fields that a form sends for it
     */
    public record Location(VolumesView.Location node, boolean unused, Map<String, String> fields) {
        /** Why the node cannot be asked; empty if it can. */
        public String obstacle() {
            return node.mark().isTrouble() ? "The node does not respond" : "";
        }
    }

    /** Empty if no node has such a volume, no service uses one, and there is no record of one. */
    public static Optional<VolumeView> of(PageModel model, String name) {
        ClusterState state = model.state();
        var use = VolumesView.uses(state).getOrDefault(name, new VolumesView.Use());
        List<VolumesView.Location> locations = VolumesView.locations(state, name, use);
        if (use.services().isEmpty() && locations.isEmpty() && use.records().isEmpty()) {
            return Optional.empty();
        }
        var row = VolumesView.row(model, name, use);
        var all = Stream.concat(
                        locations.stream(),
                        state.nodesWithVolume(name).stream()
                                .flatMap(id -> state.node(id).stream())
                                .map(VolumesView.Location::of))
                .distinct()
                .toList();
        var rejoined = use.records().stream()
                .flatMap(volume -> VolumeAdvice.rejoined(state, volume).stream())
                .toList();
        var uses = VolumeGroup.uses(state);
        // Wrong data has the summary, and a section of its own.
        var problems = VolumesView.problems(model, name, use, HealthProblem.Topic.BACKUP, HealthProblem.Topic.STANDBY);
        return Optional.of(new VolumeView(
                summary(row, locations, cause(state, use)).with(problems),
                name,
                row.users(),
                all.stream()
                        .limit(MAX_LOCATIONS)
                        .map(node -> location(row, node, !locations.contains(node) && !rejoined.contains(node.id())))
                        .toList(),
                Math.max(0, all.size() - MAX_LOCATIONS),
                problems,
                use.records().stream()
                        .limit(MAX_RECORDS)
                        .flatMap(volume -> MissingLabel.ofStandby(state, volume).stream())
                        .findFirst(),
                records(row, use)
                        .filter(volume -> use.records().size() == 1 || VolumeCopies.isShown(state, volume))
                        .sorted(Comparator.comparing(
                                (Volume volume) -> VolumeState.of(state, volume).isReadable()))
                        .limit(MAX_RECORDS)
                        .map(volume -> VolumeCopies.of(model, volume, uses))
                        .toList()));
    }

    /** A local volume on one host has actions before it has a record. A lost host may have joined again. */
    private static Stream<Volume> records(VolumesView.Row row, VolumesView.Use use) {
        if (!use.records().isEmpty()
                || !row.driver().equals("local")
                || row.nodes().stream()
                                .map(VolumesView.Location::name)
                                .distinct()
                                .count()
                        != 1
                || row.nodes().stream().filter(node -> !node.mark().isTrouble()).count() > 1) {
            return use.records().stream();
        }
        return row.nodes().stream()
                .min(Comparator.comparing(node -> !node.mark().isTrouble()))
                .stream()
                .map(home -> Volume.newBuilder()
                        .setId(row.name())
                        .setName(row.name())
                        .setHome(home.id())
                        .setHomeName(home.name())
                        .build());
    }

    /** The actions at the head of the page. Several volumes of one name have theirs in their own sections. */
    public List<Fix> actions() {
        return copies.size() == 1 ? copies.getFirst().actions() : List.of();
    }

    /** The first action, and the restore. */
    public List<Fix> visibleActions() {
        var all = actions();
        return all.stream()
                .filter(action ->
                        action.equals(all.getFirst()) || action.dialog().matches("restore(@.*)?"))
                .toList();
    }

    public List<Fix> menuActions() {
        var visible = visibleActions();
        return actions().stream().filter(action -> !visible.contains(action)).toList();
    }

    /** The only place from which the data can be removed. Of several, each has the button in its row. */
    public Optional<Location> onlyLocation() {
        return locations.stream()
                .findFirst()
                .filter(only -> locations.size() == 1 && !only.node().isRemoved());
    }

    private static Location location(VolumesView.Row row, VolumesView.Location node, boolean unused) {
        return new Location(node, unused, Map.of("node", node.id(), "host", node.name(), "volume", row.name()));
    }

    private static Optional<String> cause(ClusterState state, VolumesView.Use use) {
        return use.records().stream()
                .flatMap(volume -> VolumeAdvice.of(state, volume).map(VolumeAdvice::cause).stream())
                .findFirst();
    }

    private static Summary summary(VolumesView.Row row, List<VolumesView.Location> locations, Optional<String> cause) {
        if (cause.isPresent()) {
            return new Summary(Mark.BAD, row.name() + " " + cause.get() + ".", "", row.name());
        }
        var nodes = locations.stream().map(VolumesView.Location::name).toList();
        if (row.driver().startsWith("local")
                && !locations.isEmpty()
                && locations.stream().allMatch(location -> location.mark() == Mark.BAD)) {
            return new Summary(
                    Mark.BAD,
                    row.name() + " is not available.",
                    "It is on " + Words.few(nodes) + ", which " + (locations.size() == 1 ? "is" : "are") + " down.",
                    row.name());
        }
        String where = !row.driver().startsWith("local")
                ? "The driver " + row.driver() + " keeps the data of " + row.name() + "."
                : locations.isEmpty()
                        ? row.name() + " is empty on every node."
                        : row.name() + " is on "
                                + (locations.size() <= 3 ? Words.list(nodes) : locations.size() + " nodes")
                                + ".";
        Mark mark = !locations.isEmpty()
                        && locations.stream()
                                .allMatch(location -> location.mark().isTrouble())
                ? Mark.WARN
                : locations.isEmpty() ? Mark.NEUTRAL : Mark.OK;
        return new Summary(
                mark,
                where,
                row.users().isNone()
                        ? "No service uses it."
                        : row.users().text()
                                + (row.users().count() == 1 ? " uses it." : " use it.")
                                + (locations.size() > 1 ? " Each node has its own data." : ""),
                row.name());
    }
}

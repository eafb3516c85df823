package dev.muster.manager.dashboard.view.volume;

import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Volume;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.Page;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Problem;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.UsedBy;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.StorageHealth;
import dev.muster.manager.service.placement.HostReach;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The list of volumes: named volumes that have content or a record, or that a service uses. Pure. */
public record VolumesView(
        Summary summary, Page<Row> volumes, List<ClusterVolumeRow> clusterVolumes, CopiesView copies, boolean hasTarget)
        implements PageView {
    private static final int MAX_NODES = 4;

    /**
     * A volume.
     *
     * @param nodes on which it has content or is mounted
     * @param more the number of such nodes that are not named
     */
    public record Row(
            String name, String driver, List<Location> nodes, int more, UsedBy users, List<Problem> problems) {}

    public record Location(String id, String name, Mark mark, String status) {
        private static final String REMOVED = "removed";

        static Location of(Node node) {
            return new Location(node.getId(), Nodes.name(node), Nodes.mark(node), Nodes.status(node));
        }

        public boolean isRemoved() {
            return status.equals(REMOVED);
        }
    }

    public static VolumesView of(PageModel model, Query query) {
        ClusterState state = model.state();
        var names = uses(state);
        namesWithContent(state).forEach(name -> names.computeIfAbsent(name, _ -> new Use()));
        List<Row> rows = names.entrySet().stream()
                .map(volume -> row(model, volume.getKey(), volume.getValue()))
                .toList();
        var ofCluster = ClusterVolumeRow.all(state);
        var page = Page.of(
                rows,
                row -> String.join(" ", row.name(), row.driver(), row.users().text(), hosts(row)),
                query);
        var shown = Stream.concat(
                        page.rows().stream().map(Row::name), ofCluster.stream().map(ClusterVolumeRow::name))
                .collect(Collectors.toSet());
        return new VolumesView(
                ClusterVolumeRow.summary(ofCluster, summary(rows), rows.isEmpty())
                        .with(rows.stream()
                                .flatMap(row -> row.problems().stream())
                                .sorted(Comparator.comparing((Problem problem) -> problem.mark() != Mark.BAD))
                                .toList()),
                page,
                ofCluster,
                CopiesView.of(model, shown::contains),
                StorageHealth.hasTarget(state));
    }

    /** With repetitions. The description of a node has only the first of its names. */
    public static Stream<String> namesWithContent(ClusterState state) {
        return state.nodes().keySet().stream()
                .flatMap(id -> state.volumeIndex().reportedBy(id).keySet().stream()
                        .filter(name -> state.nodesWithVolume(name).contains(id)));
    }

    private static String hosts(Row row) {
        return String.join(" ", row.nodes().stream().map(Location::name).toList());
    }

    /** The services that name a volume, the nodes on which running tasks have mounted it, and its records. */
    record Use(List<Service> services, Set<String> nodes, List<Volume> records) {
        Use() {
            this(new ArrayList<>(), new TreeSet<>(), new ArrayList<>());
        }
    }

    /** By the volume's name. A name with placeholders stands for those of the service's present slots. */
    static Map<String, Use> uses(ClusterState state) {
        var uses = new TreeMap<String, Use>();
        for (Service service : state.services().values()) {
            if (service.getPendingDelete()
                    || HostReach.volumes(service.getSpec().getTask()).findAny().isEmpty()) {
                continue;
            }
            Map<String, Set<String>> nodes = new TreeMap<>();
            Set<String> expanded = new TreeSet<>();
            for (Task task : state.tasksByService(service.getId()).stream()
                    .filter(TaskStates::active)
                    .toList()) {
                var revision = state.revision(task);
                for (Mount mount : HostReach.volumes(revision.getTask()).toList()) {
                    expanded.add(mount.getSource());
                    String name = HomeVolumes.name(revision, mount.getSource(), task.getSlot())
                            .or(() -> state.node(task.getNodeId())
                                    .flatMap(node ->
                                            HomeVolumes.name(revision, mount.getSource(), task.getSlot(), node)))
                            .orElse(mount.getSource());
                    var there = nodes.computeIfAbsent(name, _ -> new TreeSet<>());
                    if (task.getStatus().getState() == TaskState.TASK_RUNNING) {
                        there.add(task.getNodeId());
                    }
                }
            }
            HostReach.volumes(service.getSpec().getTask())
                    .map(Mount::getSource)
                    .filter(source -> !expanded.contains(source))
                    .forEach(source -> nodes.putIfAbsent(source, Set.of()));
            nodes.forEach((name, there) -> {
                var use = uses.computeIfAbsent(name, _ -> new Use());
                use.services().add(service);
                use.nodes().addAll(there);
            });
        }
        for (var volume : state.volumes().values()) {
            var use = uses.computeIfAbsent(volume.getName(), _ -> new Use());
            use.records().add(volume);
            // A node that is down has no task that would give the name of its own volume.
            if (use.services().isEmpty() && volume.getOwnersCount() > 0) {
                SlotVolumes.services(state, volume)
                        .forEach(name -> state.serviceNamed(name).ifPresent(use.services()::add));
            }
        }
        return uses;
    }

    static Row row(PageModel model, String name, Use use) {
        List<Service> services = use.services();
        List<Location> locations = locations(model.state(), name, use);
        return new Row(
                name,
                driver(name, services),
                locations.stream().limit(MAX_NODES).toList(),
                Math.max(0, locations.size() - MAX_NODES),
                UsedBy.of(services.stream().map(Names::of).toList()),
                problems(model, name, use, Topic.VOLUME, Topic.BACKUP, Topic.STANDBY));
    }

    /** The problems of the volume's records on these topics, and then its losses. */
    static List<Problem> problems(PageModel model, String name, Use use, Topic... topics) {
        var ofRecords = use.records().stream().flatMap(volume -> model.problems(volume.getId(), topics).stream());
        var losses = model.problems(
                problem -> problem.getTopic() == Topic.LOSS && problem.getName().equals(name));
        return Stream.concat(ofRecords, losses.stream()).toList();
    }

    /** The nodes on which the volume has content or is mounted. A recorded home wins over what nodes report. */
    static List<Location> locations(ClusterState state, String name, Use use) {
        var homed = use.records().stream().filter(VolumeRecords::hasHome).toList();
        Stream<String> reported =
                homed.stream().anyMatch(volume -> volume.getId().equals(name))
                        ? Stream.empty()
                        : state.nodesWithVolume(name).stream();
        var known = Stream.concat(reported, use.nodes().stream())
                .flatMap(id -> state.node(id).stream())
                .map(Location::of);
        var homes = homed.stream()
                .map(volume -> state.node(volume.getHome())
                        .map(Location::of)
                        .orElseGet(() ->
                                new Location(volume.getHome(), volume.getHomeName(), Mark.BAD, Location.REMOVED)));
        return Stream.concat(known, homes)
                .distinct()
                .sorted(Comparator.comparing(Location::name))
                .toList();
    }

    /** The driver as a service specifies it: {@code local}, or the external source that the local driver mounts. */
    private static String driver(String name, Collection<Service> services) {
        return services.stream()
                .flatMap(service -> HostReach.volumes(service.getSpec().getTask()))
                .filter(mount -> mount.getSource().equals(name))
                .map(mount -> mount.getVolume().getDriver())
                .map(driver -> (driver.getName().isEmpty() ? "local" : driver.getName())
                        + (driver.containsOptions("type") ? ", " + driver.getOptionsOrThrow("type") : ""))
                .max(Comparator.comparingInt(String::length))
                .orElse("local");
    }

    private static Summary summary(List<Row> rows) {
        if (rows.isEmpty()) {
            return new Summary(
                    Mark.NEUTRAL,
                    "No named volume has data yet.",
                    "A service creates the volumes that it" + " mounts.",
                    "volumes");
        }
        long removed = onlyOn(rows, Location::isRemoved);
        if (removed > 0) {
            return new Summary(
                    Mark.WARN,
                    Words.count(removed, "volume is on a node that was", "volumes are on nodes that were")
                            + " removed.",
                    "A volume's page shows the copies from which it can be restored.",
                    "volumes");
        }
        long away = onlyOn(rows, location -> location.mark().isTrouble());
        if (away > 0) {
            return new Summary(
                    Mark.WARN,
                    Words.count(away, "volume is on a node that is", "volumes are on nodes that are") + " down.",
                    "The data is available again when the node returns. A volume's page shows the copies that it has.",
                    "volumes");
        }
        long left = rows.stream().filter(row -> row.users().isNone()).count();
        String all = Words.count(rows.size(), "volume", "volumes");
        return new Summary(
                Mark.OK,
                left == 0 ? all + ", all in use." : all + ", " + left + " without a service.",
                "A volume without a service is left over, or belongs to a stand-alone container.",
                "volumes");
    }

    private static long onlyOn(List<Row> rows, Predicate<Location> nodes) {
        return rows.stream()
                .filter(row -> !row.nodes().isEmpty() && row.nodes().stream().allMatch(nodes))
                .count();
    }
}

package dev.muster.manager.control.service;

import dev.muster.api.Filter;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.control.request.Filters;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.state.ClusterState;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the tasks of a list request. Each filter but {@code _up-to-date} and {@code runtime} has an index, so a short
 * list costs little among a million tasks. One thread.
 */
final class TaskFilter {
    /** {@code _network} selects the tasks that have not ended and have an address in all networks with these ids. */
    private static final Set<String> FILTERS =
            Set.of("id", "name", "label", "service", "node", "desired-state", "_up-to-date", "_network", "runtime");

    private static final List<TaskState> STATES = Stream.of(TaskState.values())
            .filter(state -> state != TaskState.UNRECOGNIZED)
            .toList();
    private static final Set<String> STATE_WORDS =
            STATES.stream().map(TaskStates::display).collect(Collectors.toUnmodifiableSet());
    private static final Set<String> RUNTIMES = Set.of("container", "plugin", "attachment");

    private final Filters filters;
    private final ClusterState state;
    private final Set<String> nodes = new HashSet<>();
    private final Set<TaskState> desired = EnumSet.noneOf(TaskState.class);

    TaskFilter(List<Filter> requested, ClusterState state) {
        this.filters = Filters.of(requested, FILTERS);
        this.state = state;
        filters.values("node").forEach(value -> nodes.addAll(Lookup.nodeIds(state, value)));
        for (TaskState one : STATES) {
            if (filters.word("desired-state", TaskStates.display(one), STATE_WORDS)) {
                desired.add(one);
            }
        }
    }

    /** By id, or in groups if services or nodes are named. */
    Stream<Task> tasks() {
        return filters.word("runtime", "container", RUNTIMES) ? candidates().filter(this::matches) : Stream.empty();
    }

    private Stream<Task> candidates() {
        if (filters.has("service")) {
            return filters.values("service").stream()
                    .map(value -> Lookup.serviceId(state, value))
                    .distinct()
                    .flatMap(service -> state.tasksByService(service).stream());
        }
        if (filters.has("node")) {
            return nodes.stream().flatMap(node -> state.tasksByNode(node).values().stream());
        }
        if (filters.has("id")) {
            return filters.withId(state.tasks()).stream();
        }
        if (filters.has("_network")) {
            return state.tasksByNetwork(filters.values("_network").getFirst()).values().stream();
        }
        if (filters.has("name") || filters.has("label")) {
            return byId(state.taskQueries().servicesWithTasks().stream().filter(this::mayMatch), state::tasksByService);
        }
        return filters.has("desired-state") && !desired.contains(TaskState.TASK_RUNNING)
                ? byId(desired.stream(), state.taskQueries()::tasksDesired)
                : state.tasks().values().stream();
    }

    private static <K> Stream<Task> byId(Stream<K> keys, Function<K, Collection<Task>> index) {
        return keys.map(index).flatMap(Collection::stream).sorted(Comparator.comparing(Task::getId));
    }

    /** False if the service's name or labels exclude all of its tasks. */
    private boolean mayMatch(String serviceId) {
        return state.service(serviceId)
                .map(service -> service.getSpec().getAnnotations())
                .map(service -> filters.labels("label", service.getLabelsMap())
                        && filters.any("name", value -> agree(value, service.getName() + ".")))
                .orElse(true);
    }

    /** Whether one begins with the other, ignoring case. */
    private static boolean agree(String one, String other) {
        return one.regionMatches(true, 0, other, 0, Math.min(one.length(), other.length()));
    }

    private boolean matches(Task task) {
        return (!filters.has("desired-state") || desired.contains(task.getDesiredState()))
                && filters.prefix("id", task.getId())
                && (!filters.has("node") || nodes.contains(task.getNodeId()))
                && (!filters.has("_network") || isInNetworks(task))
                && (!filters.has("name") || filters.namePrefix("name", name(task)))
                && (!filters.has("label") || filters.labels("label", labels(task)))
                && (!filters.has("_up-to-date") || upToDate(task));
    }

    private boolean isInNetworks(Task task) {
        return filters.values("_network").stream()
                .allMatch(id -> state.tasksByNetwork(id).containsKey(task.getId()));
    }

    /** {@code web.1}; for a global service {@code web.NODE}. */
    private static String name(Task task) {
        return task.getServiceName() + "."
                + (task.getSlot() == 0 && !task.getNodeId().isEmpty()
                        ? task.getNodeId()
                        : Long.toUnsignedString(task.getSlot()));
    }

    private Map<String, String> labels(Task task) {
        return state.service(task.getServiceId())
                .map(service -> service.getSpec().getAnnotations().getLabelsMap())
                .orElseGet(() -> state.revision(task).getServiceLabelsMap());
    }

    /** Clients count these tasks as replicas, to see whether an update is done. */
    private boolean upToDate(Task task) {
        return !TaskStates.extra(task)
                && state.service(task.getServiceId())
                        .map(service ->
                                !Dirtiness.dirty(service, task, state.revision(task), state.node(task.getNodeId())))
                        .orElse(false);
    }
}

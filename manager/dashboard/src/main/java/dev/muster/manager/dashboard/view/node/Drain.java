package dev.muster.manager.dashboard.view.node;

import dev.muster.api.Names;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.service.disruption.Disruptions;
import dev.muster.manager.service.disruption.Members;
import dev.muster.manager.service.fit.Fit;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.Counts;
import dev.muster.manager.text.Words;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The effects that draining a node would have on its tasks, worst first. Pure.
 *
 * @param summary how many of its tasks move, and how many do not
 * @param button the button's text, which names the worst consequence
 * @param hasVolumes whether tasks would wait for their volumes
 */
public record Drain(String title, String summary, List<Effect> effects, String button, boolean hasVolumes) {

    /** The effect on the tasks of one service. */
    public record Effect(Mark mark, String service, long tasks, String what) {}

    public static Drain of(ClusterState state, Node node, Instant now) {
        Map<String, Long> tasks = state.tasksByNode(node.getId()).values().stream()
                .filter(TaskStates::active)
                .collect(Collectors.groupingBy(Task::getServiceId, TreeMap::new, Collectors.counting()));
        var ready = Nodes.ready(state);
        List<Effect> effects = tasks.entrySet().stream()
                .flatMap(entry -> state.service(entry.getKey()).stream()
                        .map(service -> held(state, node, service, now)
                                .orElseGet(() -> effect(state, node, service, entry.getValue(), ready))))
                .sorted(Comparator.comparing(Effect::mark, Comparator.comparing(mark -> mark != Mark.BAD))
                        .thenComparing(Effect::service))
                .toList();
        List<String> stuck = effects.stream()
                .filter(effect -> effect.mark() == Mark.BAD)
                .map(Effect::service)
                .toList();
        String name = Nodes.name(node);
        long all = tasks(effects, Mark.RUN) + tasks(effects, Mark.OFF) + tasks(effects, Mark.BAD);
        return new Drain(
                "Drain " + name + "?"
                        + (stuck.isEmpty()
                                ? ""
                                : " " + Words.list(stuck.stream().limit(3).toList())
                                        + (stuck.size() == 1 ? " has" : " have") + " nowhere to go."),
                effects.isEmpty()
                        ? "No task runs there. New ones go elsewhere."
                        : all == 0
                                ? "No task stops on " + name + " yet."
                                : Words.count(all, "task stops", "tasks stop") + " on " + name + ": " + kinds(effects)
                                        + ".",
                effects,
                stuck.isEmpty()
                        ? "Drain"
                        : "Drain and stop " + (stuck.size() == 1 ? stuck.getFirst() : stuck.size() + " services"),
                tasks.keySet().stream()
                        .flatMap(id -> state.service(id).stream())
                        .anyMatch(service -> heldBy(state, node, service).isPresent()));
    }

    private static long tasks(List<Effect> effects, Mark mark) {
        return effects.stream()
                .filter(effect -> effect.mark() == mark)
                .mapToLong(Effect::tasks)
                .sum();
    }

    private static String kinds(List<Effect> effects) {
        long move = tasks(effects, Mark.RUN);
        long end = tasks(effects, Mark.OFF);
        long stay = tasks(effects, Mark.BAD);
        return Words.list(Stream.of(
                        move == 0 ? "" : Words.count(move, "moves", "move"),
                        end == 0 ? "" : Words.count(end, "is", "are") + " not needed elsewhere",
                        stay == 0 ? "" : Words.count(stay, "stays", "stay") + " down")
                .filter(part -> !part.isEmpty())
                .toList());
    }

    /** The volume that keeps a service from starting on another node; empty if there is none. */
    private static Optional<String> heldBy(ClusterState state, Node leaving, Service service) {
        return state.tasksByNode(leaving.getId()).values().stream()
                .filter(task -> TaskStates.active(task) && task.getServiceId().equals(service.getId()))
                .flatMap(task -> Fit.tyingVolume(state, service, task).stream())
                .findFirst();
    }

    /** A member that the limit on planned stops keeps running. */
    private static Optional<Effect> held(ClusterState state, Node leaving, Service service, Instant now) {
        if (!Members.areIn(service)) {
            return Optional.empty();
        }
        var tasks = state.tasksByNode(leaving.getId()).values().stream()
                .filter(task -> TaskStates.runs(task) && task.getServiceId().equals(service.getId()))
                .toList();
        return new Disruptions(state, now)
                .obstacle(tasks)
                .filter(Disruptions.Wait::unlimited)
                .map(wait -> new Effect(
                        Mark.WARN,
                        Names.of(service),
                        tasks.size(),
                        "keeps running, and " + wait.reason().text()));
    }

    private static Effect effect(ClusterState state, Node leaving, Service service, long there, List<Node> ready) {
        String name = Names.of(service);
        if (Replicas.isGlobal(service.getSpec())) {
            return new Effect(Mark.OFF, name, there, "ends: it has one task for each active node");
        }
        var volume = heldBy(state, leaving, service);
        if (volume.isPresent()) {
            return new Effect(
                    Mark.BAD,
                    name,
                    there,
                    "stays down until " + Nodes.name(leaving) + " is back: its volume " + volume.get() + " is there");
        }
        if (!RoomElsewhere.restarts(service)) {
            return new Effect(Mark.BAD, name, there, "stops: its restart policy is none");
        }
        if (!new RoomElsewhere(new Fit(state), service, ready).hasRoom(leaving.getId(), there)) {
            return new Effect(Mark.BAD, name, there, "stops: no other active node can run it");
        }
        long all = Counts.of(state, service).getRunning();
        return new Effect(
                Mark.RUN,
                name,
                there,
                (there == 1 ? "moves" : there + " tasks move")
                        + (all > there ? ", " + (all - there) + " of " + all + " keep running" : ""));
    }
}

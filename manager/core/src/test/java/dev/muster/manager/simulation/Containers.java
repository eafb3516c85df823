package dev.muster.manager.simulation;

import dev.muster.api.Task;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Every container that runs anywhere, whatever managers and agents know of it. */
public final class Containers {
    private final Map<String, Running> running = new TreeMap<>();
    private final Set<String> frozen = new HashSet<>();
    private final List<Observer> observers = new ArrayList<>();

    public record Running(String host, Task task) {}

    /** Looks at each container that starts. */
    @FunctionalInterface
    public interface Observer {
        /** One starts while the others run. */
        void starts(Running one, List<Running> others);

        /** One that has started begins or ceases to write: it is thawed, frozen or ended. */
        default void writes(Running one, boolean writes) {}
    }

    public void observe(Observer observer) {
        observers.add(observer);
    }

    void start(String host, Task task) {
        var one = new Running(host, task);
        observers.forEach(observer -> observer.starts(one, all()));
        running.put(task.getId(), one);
    }

    void end(String taskId) {
        freeze(taskId, true);
        running.remove(taskId);
        frozen.remove(taskId);
    }

    /** Does nothing unless the task has a container. */
    public void freeze(String taskId, boolean wanted) {
        var one = running.get(taskId);
        if (one != null && (wanted ? frozen.add(taskId) : frozen.remove(taskId))) {
            observers.forEach(observer -> observer.writes(one, !wanted));
        }
    }

    public boolean writes(String taskId) {
        return runs(taskId) && !frozen.contains(taskId);
    }

    public boolean runs(String taskId) {
        return running.containsKey(taskId);
    }

    /** The host has lost its power. */
    void endAllOn(String host) {
        all().stream()
                .filter(one -> one.host().equals(host))
                .forEach(one -> end(one.task().getId()));
    }

    public List<Running> all() {
        return List.copyOf(running.values());
    }
}

package dev.muster.manager.simulation;

import dev.muster.api.ImageUse;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * What tasks do on simulated agents, and how long each step takes. Unless a test says otherwise, a task is prepared
 * immediately, starts within a second, and runs until it is told to stop, which takes another second.
 */
public final class Behaviours {
    private static final Behaviour RUNS = new Behaviour.Runs();

    private final Map<String, Behaviour> images = new HashMap<>();
    private final Map<String, ImageUse> uses = new HashMap<>();
    private Behaviour jobs = RUNS;
    private BiPredicate<String, String> lacking = (_, _) -> false;
    private Predicate<Task> starting = _ -> true;
    private Predicate<Task> stuck = _ -> false;
    private Duration prepareTime = Duration.ZERO;
    private Duration startTime = Duration.ofSeconds(1);
    private Duration stopTime = Duration.ofSeconds(1);

    public Behaviours image(String image, Behaviour behaviour) {
        images.put(image, behaviour);
        return this;
    }

    /** What the tasks of an image report. */
    public Behaviours using(String image, ImageUse use) {
        uses.put(image, use);
        return this;
    }

    Optional<ImageUse> use(SimulatedTask task) {
        return Optional.ofNullable(uses.get(task.image()));
    }

    /** For the tasks of jobs whose image has no behaviour. */
    public Behaviours jobs(Behaviour behaviour) {
        jobs = behaviour;
        return this;
    }

    /** Decides whether a node, by id, cannot get an image. */
    public Behaviours lacking(BiPredicate<String, String> lacking) {
        this.lacking = lacking;
        return this;
    }

    /** Decides whether a task that is prepared may start now. */
    public Behaviours starting(Predicate<Task> starting) {
        this.starting = starting;
        return this;
    }

    /** Decides whether a task stays as it is, although its node is up. */
    public Behaviours stuck(Predicate<Task> stuck) {
        this.stuck = stuck;
        return this;
    }

    public Behaviours times(Duration start, Duration stop) {
        startTime = start;
        stopTime = stop;
        return this;
    }

    /** It takes just as long to stop a task that does not run yet. */
    public Behaviours prepareTime(Duration time) {
        prepareTime = time;
        return this;
    }

    boolean mayStart(Task task) {
        return starting.test(task);
    }

    /** Empty while there is nothing to do. */
    Optional<SimulatedTask.Step> next(SimulatedTask task) {
        if (stuck.test(task.task())) {
            return Optional.empty();
        }
        if (task.stopping()) {
            var time = task.state() == TaskState.TASK_RUNNING ? stopTime : prepareTime;
            return Optional.of(task.onOrder(TaskState.TASK_SHUTDOWN, time));
        }
        var behaviour = of(task);
        return switch (task.state()) {
            case TASK_ASSIGNED -> {
                var state = behaviour instanceof Behaviour.IsRejected ? TaskState.TASK_REJECTED : TaskState.TASK_READY;
                yield behaviour instanceof Behaviour.Hangs
                        ? Optional.empty()
                        : Optional.of(task.byItself(state, prepareTime));
            }
            case TASK_READY ->
                TaskStates.before(task.task().getDesiredState(), TaskState.TASK_RUNNING)
                        ? Optional.empty()
                        : Optional.of(task.onOrder(TaskState.TASK_STARTING, Duration.ZERO));
            case TASK_STARTING -> {
                var state =
                        behaviour instanceof Behaviour.FailsToStart ? TaskState.TASK_FAILED : TaskState.TASK_RUNNING;
                yield Optional.of(task.byItself(state, startTime));
            }
            case TASK_RUNNING ->
                behaviour instanceof Behaviour.Ends ends
                        ? Optional.of(task.byItself(ends.state(), ends.after()))
                        : Optional.empty();
            default -> Optional.empty();
        };
    }

    private Behaviour of(SimulatedTask task) {
        var image = task.image();
        if (task.state() == TaskState.TASK_ASSIGNED && lacking.test(task.task().getNodeId(), image)) {
            return new Behaviour.IsRejected();
        }
        return images.getOrDefault(image, task.task().getDesiredState() == TaskState.TASK_COMPLETE ? jobs : RUNS);
    }
}

package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Ids;
import dev.muster.api.NodeProblem;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.container.ContainerIds;
import dev.muster.api.service.TaskStates;
import dev.muster.host.StateLock;
import dev.muster.worker.health.HealthWatch;
import dev.muster.worker.health.ProbeRecord;
import dev.muster.worker.image.ClusterImages;
import dev.muster.worker.image.ClusterLogins;
import dev.muster.worker.runtime.ContainerSummary;
import dev.muster.worker.runtime.RuntimeFailure;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * All tasks of this node, each with its controller. Assignments come from one thread; everything else from any.
 *
 * <p>Closing ends the controllers, not the containers: the next instance on this node adopts them.
 */
public final class TaskControllers implements AutoCloseable {
    private static final Logger LOG = System.getLogger(TaskControllers.class.getName());

    /** The timeout for steps that are not interrupted, such as creating a container. */
    private static final Duration CLOSING_TIMEOUT = Duration.ofSeconds(10);

    private final NodeServices node;
    private final TaskListener listener;
    private final Map<String, TaskStatus> journaled;
    private final PullAhead pullAhead;
    private final StateLock lock = new StateLock();
    private final Map<String, TaskController> controllers = new TreeMap<>();

    /** The tasks that were assigned again while they were being erased. */
    private final Map<String, AssignedTask> afterwards = new HashMap<>();

    private final PausedTasks paused = new PausedTasks();
    private final LastFailure leftovers =
            new LastFailure(NodeProblem.newBuilder().setMessage("could not remove what is left of a task"));
    private boolean closed;

    /** Loads the statuses from the journal. */
    public TaskControllers(NodeServices node, TaskListener listener) {
        this.node = node;
        this.listener = listener;
        this.journaled = new HashMap<>(node.journal().statuses());
        this.pullAhead = new PullAhead(node.images());
        node.networks().whenLost(this::fail);
    }

    /** Accepts a new task, or a change to a known one. */
    public void assign(AssignedTask task) {
        try (var _ = lock.hold()) {
            if (closed) {
                return;
            }
            var present = controllers.get(task.id());
            if (present == null) {
                begin(task);
            } else if (!present.assign(task)) {
                afterwards.put(task.id(), task);
            } else {
                guard(task, present);
            }
        }
    }

    /** The cluster's logins, with which the images of tasks are pulled. */
    public ClusterLogins logins() {
        return node.images().logins();
    }

    public ClusterImages sharedImages() {
        return node.images().shared();
    }

    /** Pulls the images of these containers in the background, because updates will need them here soon. */
    public void pullAhead(Collection<ContainerSpec> next) {
        pullAhead.only(next);
    }

    /** The task's object was deleted: stops its container and removes everything that belongs to it. */
    public void withdraw(String taskId) {
        try (var _ = lock.hold()) {
            afterwards.remove(taskId);
            var present = controllers.get(taskId);
            if (present != null) {
                present.withdraw();
                node.guards().abandon(taskId);
            }
        }
    }

    /** A running task has lost something essential: stops its container and fails the task with that reason. */
    void fail(String taskId, String reason) {
        controller(taskId).ifPresent(controller -> controller.fail(reason, StopOrder.USUAL));
    }

    /**
     * Replaces a container at a user's request. The container is stopped and its task fails with that reason. The
     * service's restart policy then creates a successor.
     */
    public void replace(String taskId, String reason, StopOrder how) {
        paused.set(taskId, false);
        controller(taskId).ifPresent(controller -> controller.fail(reason, how));
    }

    /**
     * Stops a container for a user. The service's restart policy then applies as if the container had ended by itself.
     */
    public void stop(String taskId, StopOrder how) throws InterruptedException {
        var spec = node.directories().spec(taskId).orElse(ContainerSpec.getDefaultInstance());
        paused.set(taskId, false);
        new Teardown(node, taskId).stop(how.applied(spec));
    }

    /** Records that a user has paused or resumed a container. Ignored if it belongs to no task. */
    public void notePaused(String taskId, boolean isPaused) {
        controller(taskId).ifPresent(_ -> paused.set(taskId, isPaused));
    }

    /** A task's health check; empty if it has none, or the container is not running. */
    public Optional<HealthWatch> health(String taskId) {
        return controller(taskId).flatMap(TaskController::health);
    }

    /** The latest results of a task's health check, oldest first. They stay until the task is deleted or this process ends. */
    public List<ProbeRecord> probes(String taskId) {
        return controller(taskId).map(TaskController::probes).orElse(List.of());
    }

    private Optional<TaskController> controller(String taskId) {
        return lock.read(() -> Optional.ofNullable(controllers.get(taskId)));
    }

    /** The caller holds the lock. */
    private void begin(AssignedTask task) {
        var own = journaled.remove(task.id());
        var status = own != null ? own : firstStatus(task);
        var controller = new TaskController(node, task, status, listener, this);
        guard(task, controller);
        controllers.put(task.id(), controller);
        controller.start();
    }

    private void guard(AssignedTask task, TaskController controller) {
        // A guard must also learn that the lease has gone.
        if (task.isGuarded() || node.guards().has(task.id())) {
            node.guards()
                    .assign(
                            task.task(),
                            () -> TaskStates.terminal(controller.status().getState()));
        }
    }

    /** The first status of an unknown task. It is taken from the managers, in case this node has lost its journal. */
    private static TaskStatus firstStatus(AssignedTask task) {
        var known = task.task().getStatus();
        return TaskStates.before(known.getState(), TaskState.TASK_ASSIGNED)
                ? known.toBuilder().setState(TaskState.TASK_ASSIGNED).build()
                : known;
    }

    /** Called when nothing is left of the task. */
    void forget(String taskId) {
        try (var _ = lock.hold()) {
            controllers.remove(taskId);
            paused.set(taskId, false);
            var again = afterwards.remove(taskId);
            if (again != null && !closed) {
                begin(again);
            }
            lock.signalAll();
        }
    }

    /** The ids of the local tasks, including those being erased. */
    public Set<String> ids() {
        return lock.read(() -> new TreeSet<>(controllers.keySet()));
    }

    /** Every task's assignment. */
    public List<AssignedTask> tasks() {
        return snapshot().stream().map(TaskController::assigned).toList();
    }

    /** The ids of the tasks that use each volume, by volume name. Ended tasks count until managers forget them. */
    public Map<String, Set<String>> volumeUsers() {
        var users = new TreeMap<String, Set<String>>();
        for (var task : tasks()) {
            // Once it is prepared, its spec has the values of its templates.
            var spec = node.directories().spec(task.id()).orElseGet(task::container);
            TaskMounts.volumeNames(task.id(), spec)
                    .forEach(name ->
                            users.computeIfAbsent(name, _ -> new TreeSet<>()).add(task.id()));
        }
        return users;
    }

    /** Whether the task has ended, and its slot has the volume's data on another node now. */
    public boolean hasLeft(String taskId, String volume) {
        return tasks().stream()
                .anyMatch(task -> task.id().equals(taskId)
                        && task.task().getLeftVolumesList().contains(volume));
    }

    /** Every task's own status, by task id. */
    public Map<String, TaskStatus> statuses() {
        var statuses = new TreeMap<String, TaskStatus>();
        for (var controller : snapshot()) {
            statuses.put(controller.assigned().id(), controller.status());
        }
        return statuses;
    }

    /** The ids of containers whose processes run, by task id. */
    public Map<String, String> running() {
        var running = new TreeMap<String, String>();
        statuses().forEach((task, status) -> {
            if (status.getState() == TaskState.TASK_STARTING || status.getState() == TaskState.TASK_RUNNING) {
                running.put(task, ContainerIds.of(task));
            }
        });
        return running;
    }

    public Optional<TaskStatus> status(String taskId) {
        return controller(taskId).map(TaskController::status);
    }

    /** What cannot be done for tasks at the moment, and is being retried; and the containers that are paused. */
    public List<NodeProblem> problems() {
        var ofTasks = snapshot().stream().map(task -> task.problem().or(() -> paused.problem(task)));
        return Stream.concat(ofTasks, Stream.of(leftovers.problem()))
                .flatMap(Optional::stream)
                .toList();
    }

    private List<TaskController> snapshot() {
        return lock.read(() -> List.copyOf(controllers.values()));
    }

    /**
     * Removes the resources of unknown tasks, left by an interrupted process or after the loss of the journal. Call
     * this only after managers have sent the complete set.
     *
     * @return the tasks that could not be removed now; call again later
     */
    public Set<String> removeOrphans() throws InterruptedException {
        var orphans = new TreeSet<String>();
        node.runtime().list().forEach(container -> taskOf(container).ifPresent(orphans::add));
        orphans.addAll(taskIds(node.networks().sandboxes()));
        orphans.addAll(taskIds(node.secrets().tasks()));
        orphans.addAll(taskIds(node.directories().tasks()));
        orphans.addAll(taskIds(node.journal().statuses().keySet()));
        orphans.addAll(taskIds(node.guards().tasks()));
        orphans.removeAll(ids());
        var left = new TreeSet<String>();
        for (var orphan : orphans) {
            try {
                var spec = node.directories().spec(orphan);
                new Teardown(node, orphan).erase(spec.orElse(ContainerSpec.getDefaultInstance()));
                LOG.log(Level.INFO, "task {0} is not known any more: removed what was left of it", orphan);
            } catch (RuntimeException e) {
                if (left.isEmpty()) {
                    leftovers.report(orphan + ": " + e.getMessage());
                }
                left.add(orphan);
            }
        }
        if (left.isEmpty()) {
            leftovers.clear();
        }
        return left;
    }

    private static Optional<String> taskOf(ContainerSummary container) {
        return Optional.ofNullable(container.labels().get(TaskNames.TASK_LABEL));
    }

    private static List<String> taskIds(Collection<String> names) {
        return names.stream().filter(Ids::isId).toList();
    }

    /** Withdraws all tasks and waits until nothing is left of them. False if something is left after that time. */
    public boolean eraseAll(Duration atMost) throws InterruptedException {
        ids().forEach(this::withdraw);
        lock.update(afterwards::clear);
        return lock.await(controllers::isEmpty, atMost);
    }

    /**
     * Stops all containers at the same time, each with its own signal and grace period. Call this after {@link #close};
     * the next process then finds out how the tasks ended.
     */
    public void stopContainers() {
        try (var stops = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var container : node.runtime().list()) {
                taskOf(container).ifPresent(task -> stops.execute(() -> stopContainer(task)));
            }
        } catch (RuntimeFailure e) {
            LOG.log(Level.WARNING, "could not stop the containers: " + e.getMessage());
        }
    }

    private void stopContainer(String task) {
        try {
            node.guards().abandon(task);
            var spec = node.directories().spec(task).orElse(ContainerSpec.getDefaultInstance());
            new Teardown(node, task).stop(spec);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "could not stop the container of task " + task + ": " + e.getMessage());
        }
    }

    @Override
    public void close() {
        try (var _ = lock.hold()) {
            closed = true;
        }
        pullAhead.only(List.of());
        var all = snapshot();
        all.forEach(TaskController::close);
        var slow = new ArrayList<String>();
        try {
            for (var controller : all) {
                if (!controller.join(CLOSING_TIMEOUT)) {
                    slow.add(controller.assigned().id());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!slow.isEmpty()) {
            LOG.log(Level.WARNING, "tasks still busy while closing: {0}", slow);
        }
    }
}

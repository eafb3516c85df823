package dev.muster.worker.agent;

import dev.muster.api.Driver;
import dev.muster.api.Generation;
import dev.muster.api.NodeProblem;
import dev.muster.host.StateLock;
import dev.muster.net.repair.OverlayException;
import dev.muster.worker.journal.Journal;
import dev.muster.worker.route.RouteProxy;
import dev.muster.worker.route.Routes;
import dev.muster.worker.task.AssignedTask;
import dev.muster.worker.task.LastFailure;
import dev.muster.worker.task.TaskControllers;
import dev.muster.worker.task.TaskFailure;
import dev.muster.worker.task.TaskNetworks;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the newest set of assignments, on one thread: journals it, hands tasks to the controllers, programs the networks,
 * then acknowledges once the proxy has it too.
 * Of the sets that arrive meanwhile, only the last one is applied. A set that fails is retried, and
 * is not acknowledged until it is in force.
 */
final class AssignmentApplier implements AutoCloseable {
    private static final Logger LOG = System.getLogger(AssignmentApplier.class.getName());
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
    private static final Duration CLOSING_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_PROBLEMS = 20;
    private static final int MAX_PROBLEM_LENGTH = 500;

    /** The address and port that the overlay networks use. */
    record NetworkSettings(String underlayAddress, int vxlanPort) {}

    /** Called when a set of assignments is in force. */
    @FunctionalInterface
    interface Acknowledgement {
        void applied(Generation generation);
    }

    /**
     * The state to apply.
     *
     * @param whole the managers have just sent the complete set, so anything that is not in it may be removed
     */
    record Target(AssignmentSet set, Generation generation, Acknowledgement acknowledgement, boolean whole) {}

    private final Journal journal;
    private final TaskControllers controllers;
    private final TaskNetworks networks;
    private final NetworkFactory factory;
    private final RouteProxy proxy;
    private final Runnable tasksChanged;
    private final LastFailure lastFailure =
            new LastFailure(NodeProblem.newBuilder().setAllTasks(true).setMessage("assignments are not applied yet"));
    private final StateLock lock = new StateLock();
    private final Thread thread = Thread.ofVirtual().name("assignments").unstarted(this::run);

    // Guarded by the lock.
    @Nullable
    private Target target;

    private Optional<NetworkSettings> wantedSettings = Optional.empty();
    private Driver defaultLogDriver = Driver.getDefaultInstance();
    /** Counts the changes that came from other threads. */
    private long changes;

    private Set<String> namedNetworks = Set.of();
    private boolean sweepDue;
    private boolean closed;

    // Used only by the applier's thread.
    /** The set that was journaled and handed to the controllers; the networks may lag behind it. */
    private AssignmentSet current = AssignmentSet.EMPTY;

    private AssignmentSet programmed = AssignmentSet.EMPTY;
    private Map<String, AssignedTask> handedOver = new HashMap<>();
    private Optional<NetworkSettings> openSettings = Optional.empty();
    private boolean programDue = true;
    private boolean cleanUpDue;

    /** Whether managers have sent a whole set to this process. */
    private boolean confirmed;

    /** The journal has no routes, so those of an earlier process stay until managers send a whole set. */
    private Optional<Routes> adoptedRoutes = Optional.empty();

    AssignmentApplier(
            Journal journal,
            TaskControllers controllers,
            TaskNetworks networks,
            NetworkFactory factory,
            RouteProxy proxy,
            Runnable tasksChanged) {
        this.journal = journal;
        this.controllers = controllers;
        this.networks = networks;
        this.factory = factory;
        this.proxy = proxy;
        this.tasksChanged = tasksChanged;
    }

    /** Resumes the assignments of an earlier process before new ones arrive, then starts the thread. */
    void start(AssignmentSet remembered) {
        current = remembered;
        controllers.sharedImages().assign(remembered.sharedImages());
        adoptedRoutes = proxy.resume();
        controllers.logins().awaitManagers();
        try (var _ = lock.hold()) {
            target = new Target(remembered, Generation.getDefaultInstance(), generation -> {}, false);
        }
        pass();
        thread.start();
    }

    void settings(Optional<NetworkSettings> settings, Driver logDriver) {
        try (var _ = lock.hold()) {
            if (settings.isPresent()) {
                wantedSettings = settings;
            }
            defaultLogDriver = logDriver;
            changes++;
            lock.signalAll();
        }
    }

    /** Sets the network settings that apply until a manager sends others. */
    void defaultSettings(NetworkSettings settings) {
        try (var _ = lock.hold()) {
            if (wantedSettings.isEmpty()) {
                settings(Optional.of(settings), defaultLogDriver);
            }
        }
    }

    void offer(Target next) {
        try (var _ = lock.hold()) {
            if (!closed) {
                // Before the tasks and the work on volumes that need them are handed over.
                controllers.logins().set(next.set().logins());
                controllers.sharedImages().assign(next.set().sharedImages());
            }
            boolean whole = next.whole() || (target != null && target.whole());
            target = new Target(next.set(), next.generation(), next.acknowledgement(), whole);
            changes++;
            lock.signalAll();
        }
    }

    /** A container has left its networks, so any network that managers no longer assign can be removed. */
    void detached(AssignedTask task) {
        try (var _ = lock.hold()) {
            for (var attachment : task.task().getNetworksList()) {
                sweepDue |= !namedNetworks.contains(attachment.getNetworkId());
            }
            if (sweepDue) {
                lock.signalAll();
            }
        }
    }

    private void run() {
        try {
            while (awaitWork()) {
                if (!pass()) {
                    pause();
                }
            }
        } catch (InterruptedException e) {
            LOG.log(Level.DEBUG, "interrupted");
        }
    }

    private boolean awaitWork() throws InterruptedException {
        try (var _ = lock.hold()) {
            lock.await(() -> closed || target != null || settingsDiffer() || cleanUpDue || sweepDue);
            return !closed;
        }
    }

    private boolean settingsDiffer() {
        return wantedSettings.isPresent() && !wantedSettings.equals(openSettings);
    }

    /** Waits before a retry; returns early when a newer set arrives. */
    private void pause() throws InterruptedException {
        try (var _ = lock.hold()) {
            long before = changes;
            lock.await(() -> closed || changes != before, RETRY_PAUSE);
        }
    }

    /** One attempt at the newest target. False if part of it failed and is to be tried again. */
    private boolean pass() {
        Target now;
        Optional<NetworkSettings> settings;
        Driver logDriver;
        try (var _ = lock.hold()) {
            now = target == null
                    ? new Target(current, Generation.getDefaultInstance(), generation -> {}, false)
                    : target;
            target = null;
            namedNetworks = now.set().networks().keySet();
            programDue |= sweepDue;
            sweepDue = false;
            settings = wantedSettings;
            logDriver = defaultLogDriver;
        }
        if (now.whole()) {
            confirmed = true;
            adoptedRoutes = Optional.empty();
        }
        var routes = adoptedRoutes.or(now.set()::routes);
        try {
            journal(now);
            if (now.whole() && routes.isPresent()) {
                redirectRequests(now.set(), routes, settings);
            }
            handOver(now.set(), logDriver);
            cleanUpDue |= now.whole();
            open(settings);
            program(now.set());
            var acknowledgement = now.acknowledgement();
            var generation = now.generation();
            proxy.assign(routes, now.set()::tables, () -> acknowledgement.applied(generation));
            if (cleanUpDue) {
                cleanUpDue = !controllers.removeOrphans().isEmpty();
            }
            lastFailure.clear();
            return !cleanUpDue;
        } catch (RuntimeException e) {
            proxy.assign(routes, now.set()::tables, () -> {});
            logFailure(e);
            retry(now);
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Managers may have told tasks to stop without waiting for this node. Its proxy must leave them first. */
    private void redirectRequests(AssignmentSet set, Optional<Routes> routes, Optional<NetworkSettings> settings)
            throws InterruptedException {
        try {
            open(settings);
            program(set);
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "the networks will be retried after the tasks: {0}", e.getMessage());
        }
        var done = new CountDownLatch(1);
        proxy.assign(routes, set::tables, done::countDown);
        done.await();
    }

    /** Schedules a retry, unless a newer target has arrived meanwhile. */
    private void retry(Target failed) {
        try (var _ = lock.hold()) {
            if (target == null) {
                target = failed;
            }
        }
    }

    private void journal(Target now) {
        var set = now.set();
        if (!set.sameTasks(current)) {
            journal.saveTasks(set.taskPart().setGeneration(now.generation()).build());
        }
        if (!set.sameNetworks(current)) {
            journal.saveNetworks(
                    set.networkPart().setGeneration(now.generation()).build());
        }
        current = set;
    }

    private void handOver(AssignmentSet set, Driver logDriver) {
        var next = new HashMap<String, AssignedTask>();
        boolean any = false;
        for (var id : set.tasks().keySet()) {
            var assigned = set.assigned(id, logDriver).orElseThrow();
            var task = confirmed ? assigned : assigned.unconfirmed();
            next.put(id, task);
            if (!task.equals(handedOver.get(id))) {
                controllers.assign(task);
                any = true;
            }
        }
        for (var id : handedOver.keySet()) {
            if (!next.containsKey(id)) {
                controllers.withdraw(id);
                any = true;
            }
        }
        handedOver = next;
        controllers.pullAhead(set.nextContainers());
        if (any) {
            tasksChanged.run();
        }
    }

    private void open(Optional<NetworkSettings> settings) {
        if (settings.isPresent() && !settings.equals(openSettings)) {
            // The old network must be closed before a new one adopts its state.
            networks.close();
            openSettings = Optional.empty();
            networks.use(factory.open(
                    settings.get().underlayAddress(), settings.get().vxlanPort()));
            networks.openedOn(settings.get().underlayAddress());
            openSettings = settings;
            programDue = true;
        }
    }

    private void program(AssignmentSet set) {
        if (openSettings.isEmpty()) {
            if (set.networks().isEmpty()) {
                return;
            }
            throw TaskFailure.temporary("network setup waits until a manager reports this node's address");
        }
        if (programDue || !set.sameNetworks(programmed)) {
            programDue = true;
            networks.program(set.tables());
            programDue = false;
        }
        programmed = set;
    }

    private void logFailure(RuntimeException failure) {
        if (failure instanceof OverlayException && !networks.problems().isEmpty()) {
            // The network says more exactly what has failed.
            lastFailure.clear();
        } else {
            lastFailure.report(String.valueOf(failure.getMessage()));
        }
    }

    /** The results of the checks, what this node cannot apply at the moment, and one other problem, within the size that managers keep. Any thread. */
    List<NodeProblem> problems(List<NodeProblem> ofChecks, Optional<NodeProblem> other) {
        var own = Stream.concat(lastFailure.problem().stream(), other.stream()).toList();
        return Stream.of(ofChecks, own, networks.problems(), controllers.problems())
                .flatMap(List::stream)
                .limit(MAX_PROBLEMS)
                .map(problem -> problem.toBuilder()
                        .setMessage(shortened(problem.getMessage()))
                        .build())
                .toList();
    }

    private static String shortened(String message) {
        var line = message.strip().replaceAll("\\s+", " ");
        return line.length() <= MAX_PROBLEM_LENGTH ? line : line.substring(0, MAX_PROBLEM_LENGTH) + "…";
    }

    /** Waits for the pass that is under way, because the caller may go on to remove the same tasks and the journal. */
    @Override
    public void close() {
        lock.update(() -> closed = true);
        controllers.logins().awaitManagers();
        try {
            if (thread.isAlive() && !thread.join(CLOSING_TIMEOUT)) {
                LOG.log(Level.WARNING, "still applying assignments while closing");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

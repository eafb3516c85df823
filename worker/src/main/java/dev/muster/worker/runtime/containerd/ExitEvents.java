package dev.muster.worker.runtime.containerd;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.muster.containerd.events.Envelope;
import dev.muster.containerd.events.SubscribeRequest;
import dev.muster.containerd.events.TaskExit;
import dev.muster.containerd.tasks.Process;
import dev.muster.containerd.tasks.Status;
import dev.muster.host.Sleep;
import dev.muster.worker.runtime.RuntimeFailure;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Follows containerd's exit events and wakes the threads that wait for those processes. Events are only hints: a woken
 * thread asks containerd for the actual state. Threads are also woken when the subscription is renewed, because events
 * may have been missed, and when a periodic check of all containers does not find their container running.
 */
final class ExitEvents implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(ExitEvents.class.getName());
    private static final Duration RETRY = Duration.ofMillis(500);

    /** After this delay a subscription is active, if containerd answers at all. */
    private static final Duration SUBSCRIPTION_DELAY = Duration.ofSeconds(1);

    /** The interval between checks of all containers, which find the exits that no event reported. */
    private static final Duration RECHECK = Duration.ofSeconds(10);

    /** A container's first process, or a command run in it. */
    private record Watched(String containerId, String execId) {}

    private final ContainerdClient client;
    private final ContainerTasks tasks;
    private final LongSupplier nanos;
    private final Duration recheck;
    private final Map<Watched, Set<Waiter>> waiters = new ConcurrentHashMap<>();

    /** The containers that were started while events were arriving and that have no exit event yet. */
    private final Set<String> running = ConcurrentHashMap.newKeySet();

    private final Context.CancellableContext subscription = Context.current().withCancellation();
    private final Thread checker;
    private volatile boolean subscribed;
    private volatile long subscribedNanos;
    private volatile boolean closed;

    /** Used only by the thread that follows the events. */
    private String lastComplaint = "";

    /** @param nanos a monotonic clock */
    ExitEvents(ContainerdClient client, ContainerTasks tasks, LongSupplier nanos) {
        this(client, tasks, nanos, RECHECK);
    }

    /** @param recheck the interval between checks of all containers */
    ExitEvents(ContainerdClient client, ContainerTasks tasks, LongSupplier nanos, Duration recheck) {
        this.client = client;
        this.tasks = tasks;
        this.nanos = nanos;
        this.recheck = recheck;
        Thread.ofVirtual().name("containerd-exits").start(() -> subscription.run(this::follow));
        this.checker = Thread.ofVirtual().name("containerd-exits-check").start(this::check);
    }

    /** One thread's interest in one process. */
    final class Waiter implements AutoCloseable {
        private final Watched process;
        private final Semaphore wakeups = new Semaphore(0);

        private Waiter(Watched process) {
            this.process = process;
        }

        /** Returns when the state may have changed, or after the timeout. */
        void await(Duration atMost) throws InterruptedException {
            if (wakeups.tryAcquire(atMost.toNanos(), TimeUnit.NANOSECONDS)) {
                wakeups.drainPermits();
            }
        }

        @Override
        public void close() {
            waiters.computeIfPresent(process, (key, all) -> {
                all.remove(this);
                return all.isEmpty() ? null : all;
            });
        }
    }

    /** Call this before asking for the process's state, so that no exit is missed in between. */
    Waiter register(String containerId, String execId) {
        Watched process = new Watched(containerId, execId);
        Waiter waiter = new Waiter(process);
        waiters.compute(process, (key, all) -> {
            Set<Waiter> result = all == null ? ConcurrentHashMap.newKeySet() : all;
            result.add(waiter);
            return result;
        });
        return waiter;
    }

    /** Call this before starting a container, so that its exit cannot be missed. */
    void starting(String containerId) {
        if (complete()) {
            running.add(containerId);
            if (!complete()) {
                running.remove(containerId);
            }
        }
    }

    /** Notes that the container may not have started after all. */
    void markUncertain(String containerId) {
        running.remove(containerId);
    }

    /** True if the container was started here and its exit would have been reported; otherwise ask containerd. */
    boolean runs(String containerId) {
        return running.contains(containerId);
    }

    /** Whether every exit is currently being reported. */
    private boolean complete() {
        return subscribed && nanos.getAsLong() - subscribedNanos > SUBSCRIPTION_DELAY.toNanos();
    }

    private void follow() {
        SubscribeRequest request = SubscribeRequest.newBuilder()
                .addFilters("namespace==" + client.namespace() + ",topic==\"/tasks/exit\"")
                .build();
        while (!closed) {
            try {
                Iterator<Envelope> events = client.events().subscribe(request);
                subscribedNanos = nanos.getAsLong();
                subscribed = true;
                wakeAllTwice();
                while (events.hasNext()) {
                    handle(events.next());
                }
            } catch (StatusRuntimeException e) {
                logFailure(client.failure("watch for container exits", e));
                client.reconnect();
            }
            subscribed = false;
            running.clear();
            if (closed || !Sleep.trySleep(RETRY)) {
                return;
            }
        }
    }

    /** Logs each reason once. An unreachable containerd is reported by the calls that need it. */
    private void logFailure(RuntimeFailure failure) {
        String reason = String.valueOf(failure.getMessage());
        if (!closed && failure.kind() != RuntimeFailure.Kind.UNAVAILABLE && !reason.equals(lastComplaint)) {
            lastComplaint = reason;
            LOG.log(System.Logger.Level.WARNING, reason);
        }
    }

    /** Wakes all waiters twice: events may be missed before the subscription, and until it becomes active. */
    private void wakeAllTwice() {
        waiters.values().forEach(ExitEvents::wake);
        Thread.ofVirtual().name("containerd-exits-missed").start(() -> {
            Sleep.sleep(SUBSCRIPTION_DELAY);
            waiters.values().forEach(ExitEvents::wake);
        });
    }

    private void handle(Envelope envelope) {
        try {
            TaskExit exit = TaskExit.parseFrom(envelope.getEvent().getValue());
            String execId = exit.getId().equals(exit.getContainerId()) ? "" : exit.getId();
            if (execId.isEmpty()) {
                running.remove(exit.getContainerId());
            }
            wake(waiters.getOrDefault(new Watched(exit.getContainerId(), execId), Set.of()));
        } catch (InvalidProtocolBufferException e) {
            LOG.log(System.Logger.Level.WARNING, "containerd sent an exit event that cannot be read", e);
        }
    }

    /** Makes one request for all containers, regardless of the number of waiters. */
    private void check() {
        while (Sleep.trySleep(recheck) && !closed) {
            if (waiters.isEmpty()) {
                continue;
            }
            try {
                Set<String> alive = tasks.list().stream()
                        .filter(each -> each.getStatus() != Status.STATUS_STOPPED)
                        .map(Process::getId)
                        .collect(Collectors.toSet());
                running.retainAll(alive);
                waiters.forEach((process, all) -> {
                    if (!alive.contains(process.containerId())) {
                        wake(all);
                    }
                });
            } catch (RuntimeFailure e) {
                LOG.log(System.Logger.Level.DEBUG, "could not check the containers: {0}", e.getMessage());
            }
        }
    }

    private static void wake(Set<Waiter> all) {
        all.forEach(each -> each.wakeups.release());
    }

    @Override
    public void close() {
        closed = true;
        subscription.cancel(null);
        checker.interrupt();
    }
}

package dev.muster.worker.agent;

import dev.muster.api.LogSelector;
import dev.muster.api.SubscriptionMessage;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.host.StateLock;
import dev.muster.worker.log.LogReader;
import dev.muster.worker.task.AssignedTask;
import dev.muster.worker.task.TaskControllers;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Sends the logs that managers subscribe to. Subscriptions belong to a session and end with it: managers then subscribe
 * again. Thread-safe.
 */
final class LogShipper {
    private static final Logger LOG = System.getLogger(LogShipper.class.getName());

    /** Swarm's limit per node. */
    private static final long BYTES_PER_SECOND = 10_000_000;

    /** Each subscription costs a few threads and a buffer. */
    private static final int MAX_SUBSCRIPTIONS = 200;

    private final TaskControllers controllers;
    private final LogReader reader;
    private final RateLimit limit;
    private final StateLock lock = new StateLock();
    private final Map<String, LogSubscription> subscriptions = new HashMap<>();

    LogShipper(TaskControllers controllers, LogReader reader, LongSupplier nanoClock) {
        this.controllers = controllers;
        this.reader = reader;
        this.limit = new RateLimit(BYTES_PER_SECOND, nanoClock);
    }

    /** Begins or ends a subscription. */
    void handle(SubscriptionMessage message, ManagerLink link) {
        try (var _ = lock.hold()) {
            if (message.getClose()) {
                var ended = subscriptions.remove(message.getId());
                if (ended != null) {
                    ended.close();
                }
                return;
            }
            if (subscriptions.containsKey(message.getId())) {
                return;
            }
            var subscription =
                    new LogSubscription(message, reader, this::rejection, limit, () -> forget(message.getId()));
            if (subscriptions.size() >= MAX_SUBSCRIPTIONS) {
                LOG.log(Level.WARNING, "refusing a log subscription: there are already {0}", subscriptions.size());
                subscription.refuse(link, "this node is already serving " + MAX_SUBSCRIPTIONS + " log requests");
                return;
            }
            subscriptions.put(message.getId(), subscription);
            subscription.start(link, matching(message.getSelector()));
        }
    }

    /** Tasks were added or changed state: subscriptions that follow logs add the new tasks. */
    void tasksChanged() {
        try (var _ = lock.hold()) {
            for (var subscription : subscriptions.values()) {
                subscription.join(matching(subscription.selector()));
            }
        }
    }

    void sessionOver() {
        try (var _ = lock.hold()) {
            subscriptions.values().forEach(LogSubscription::close);
            subscriptions.clear();
        }
    }

    private void forget(String id) {
        try (var _ = lock.hold()) {
            subscriptions.remove(id);
        }
    }

    /** Why a task never started, if it did not. */
    private Optional<String> rejection(String taskId) {
        return controllers
                .status(taskId)
                .filter(status -> status.getState() == TaskState.TASK_REJECTED)
                .map(TaskStatus::getErr);
    }

    private List<AssignedTask> matching(LogSelector selector) {
        return controllers.tasks().stream()
                .filter(task -> matches(selector, task))
                .toList();
    }

    /** An empty selector matches no task. */
    private static boolean matches(LogSelector selector, AssignedTask task) {
        return selector.getTaskIdsList().contains(task.id())
                || selector.getServiceIdsList().contains(task.task().getServiceId())
                || selector.getNodeIdsList().contains(task.task().getNodeId());
    }
}

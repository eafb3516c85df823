package dev.muster.manager.node.usage;

import static java.lang.System.Logger.Level.WARNING;

import dev.muster.api.LatestUsageRequest;
import dev.muster.api.ServiceUsageRequest;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Copies the leader's usage into a follower's store, so that the history is there if the follower comes to lead. */
public final class UsageCopier implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(UsageCopier.class.getName());

    /** Shorter than a step of a task's history, so that no step is left out. */
    static final int PERIOD_SECONDS = 20;

    /** About 300 KB, which a busy leader sends well within the time limit of a call. */
    static final int TASKS_PER_CALL = 20_000;

    private static final int FIRST_SECONDS = 3;
    private static final int RECORDING_SECONDS = 5;

    /** After a start, the last 24 hours of each node are fetched, of so many nodes in a round. */
    static final int HISTORIES_PER_ROUND = 200;

    private final UsageStore own;
    private final LeaderUsage leader;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("usage-copier").factory());

    /** A round that fails is continued by the next one, so that the last nodes get their turn. */
    private String copiedUpTo = "";

    /** Likewise: the next page of the services' histories. */
    private ServiceUsageRequest nextServices = ServiceUsageRequest.getDefaultInstance();

    /** How far the leader's histories reached when the first page was read. */
    private long servicesUntil;

    public UsageCopier(UsageStore own, LeaderUsage leader) {
        this.own = own;
        this.leader = leader;
    }

    /** Also runs {@code recording}, which adds to the store's own histories, every few seconds. */
    public void start(Runnable recording) {
        var _ = timer.scheduleWithFixedDelay(() -> safely(recording), 0, RECORDING_SECONDS, TimeUnit.SECONDS);
        var _ = timer.scheduleWithFixedDelay(() -> safely(this::copy), FIRST_SECONDS, PERIOD_SECONDS, TimeUnit.SECONDS);
    }

    private static void safely(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            LOG.log(WARNING, "the history of usage was not updated: {0}", e.toString());
        }
    }

    /** One round. It does nothing on the leader, and while there is none. */
    void copy() {
        var request = LatestUsageRequest.newBuilder().setMaxTasks(TASKS_PER_CALL);
        do {
            var part = leader.latest(request.setAfterNodeId(copiedUpTo).build());
            if (part.isEmpty()) {
                return;
            }
            part.get().getNodesMap().forEach(own::copy);
            copiedUpTo = part.get().getLastWholeNodeId();
        } while (!copiedUpTo.isEmpty());
        copyServices();
        for (String nodeId : own.notFilled(HISTORIES_PER_ROUND)) {
            var history = leader.history(nodeId);
            if (history.isEmpty()) {
                return;
            }
            own.fill(nodeId, history.get());
        }
    }

    /** The first round copies each whole history. Later rounds copy only the new steps. */
    private void copyServices() {
        do {
            var page = leader.history(nextServices);
            if (page.isEmpty()) {
                return;
            }
            own.services().fill(page.get());
            if (nextServices.getAfterId().isEmpty()) {
                servicesUntil = page.get().getUntil();
            }
            nextServices =
                    nextServices.toBuilder().setAfterId(page.get().getLastId()).build();
        } while (!nextServices.getAfterId().isEmpty());
        nextServices = nextServices.toBuilder().setSince(servicesUntil).build();
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}

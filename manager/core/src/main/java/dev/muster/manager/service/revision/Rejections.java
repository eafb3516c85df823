package dev.muster.manager.service.revision;

import dev.muster.api.AuditText;
import dev.muster.api.Explained;
import dev.muster.api.RejectedRevision;
import dev.muster.api.Service;
import dev.muster.api.Timestamps;
import dev.muster.api.service.Canaries;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;

/** Remembers the revisions that have failed, or have left their trial without a promotion. Pure. */
public final class Rejections {
    /** More than the revisions that are kept for rollbacks. */
    private static final int MAX_REJECTED = 32;

    private Rejections() {}

    public static Optional<RejectedRevision> of(Service service, long revision) {
        return service.getRejectedList().stream()
                .filter(one -> one.getRevision() == revision)
                .findFirst();
    }

    /** The cause of a rollback because of a task. The task itself is deleted some time later. */
    public static String ofTask(ClusterState state, String id) {
        return "a new task failed"
                + state.task(id)
                        .map(Explained::of)
                        .map(error -> switch (error.code()) {
                            case EXITED -> "exit code " + error.subject();
                            case UNHEALTHY ->
                                "its health check fails" + (error.subject().isEmpty() ? "" : ": " + error.lastLine());
                            default -> error.text();
                        })
                        .flatMap(error -> error.lines().findFirst())
                        .map(": "::concat)
                        .orElse("");
    }

    /** The latest automatic rollback, while it is a problem. */
    public static Optional<RejectedRevision> open(Service service) {
        return service.getRejectedList().reversed().stream()
                .filter(RejectedRevision::getOpen)
                .findFirst();
    }

    /** The service whose rollbacks are no longer a problem. */
    public static Service closed(Service service) {
        if (open(service).isEmpty()) {
            return service;
        }
        var next = service.toBuilder();
        next.getRejectedBuilderList().forEach(RejectedRevision.Builder::clearOpen);
        return next.build();
    }

    /** The service before a user's change that ends its open trial, if it has one. */
    static Service leavingTrial(Service stored, Instant now) {
        return Canaries.isOpen(stored) ? with(stored, "", now) : stored;
    }

    /**
     * The service with its current revision rejected, and with all others of the same trial.
     *
     * @param cause why the managers roll it back; empty if they do not
     */
    static Service with(Service stored, String cause, Instant now) {
        long last = stored.getRevision();
        long first = Canaries.isOpen(stored) ? Math.max(stored.getCanary().getRun(), last - MAX_REJECTED) : last;
        var all = new ArrayList<>(stored.getRejectedList());
        all.removeIf(one -> one.getRevision() >= first && one.getRevision() <= last);
        for (long revision = Math.min(first, last); revision <= last; revision++) {
            all.add(RejectedRevision.newBuilder()
                    .setRevision(revision)
                    .setAt(Timestamps.of(now))
                    .setCause(AuditText.shortened(cause))
                    .setOpen(!cause.isEmpty() && revision == last)
                    .build());
        }
        return stored.toBuilder()
                .clearRejected()
                .addAllRejected(all.subList(Math.max(0, all.size() - MAX_REJECTED), all.size()))
                .build();
    }
}

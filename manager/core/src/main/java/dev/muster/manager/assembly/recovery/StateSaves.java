package dev.muster.manager.assembly.recovery;

import dev.muster.api.BackupTarget;
import dev.muster.api.Repository;
import dev.muster.api.SavedState;
import dev.muster.api.StorageFailure;
import dev.muster.api.Timestamps;
import dev.muster.api.volume.StorageFailures;
import dev.muster.manager.control.backup.StateRecords;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.UnconfirmedRestores;
import dev.muster.manager.storage.UnsentChanges;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Saves the cluster's state on one manager when that is due, and on the leader also sends it to the backup target, then and
 * after each change by a user. A failure
 * is recorded in the cluster, and the step is tried again. One thread.
 */
public final class StateSaves {
    private static final System.Logger LOG = System.getLogger(StateSaves.class.getName());
    private static final Duration INTERVAL = Duration.ofHours(6);
    private static final Duration RETRY = Duration.ofMinutes(5);

    /** A manager that has just started has more urgent work, and may still be reading its log. */
    private static final Duration START_DELAY = Duration.ofMinutes(1);

    /** The wait after a change, so that the commands of one script make one snapshot. */
    private static final Duration CHANGE_DELAY = Duration.ofSeconds(10);

    /** The least time between two snapshots, which leaves half a minute for sending. */
    private static final Duration CHANGE_PAUSE = Duration.ofSeconds(30);

    /** Pruning takes longer than sending, and a leader that dies meanwhile leaves the repository locked. */
    private static final int SENDS_PER_PRUNING = 10;

    /** Adds a state's file and its shared images to a repository; throws {@link ControlFailure}. */
    public interface Sender {
        Sent send(Repository repository, Path file, ClusterState state, String manager, Instant at, boolean prune);
    }

    /**
     * The file has arrived whole.
     *
     * @param lacking what is wrong with the images
     * @param otherWriterAt when another epoch of the cluster last sent its state there, if it still does
     */
    public record Sent(Optional<String> lacking, Optional<Instant> otherWriterAt) {
        BackupTarget.Builder into(BackupTarget.Builder target) {
            return otherWriterAt
                    .map(Timestamps::of)
                    .map(target::setOtherWriterAt)
                    .orElseGet(target::clearOtherWriterAt);
        }
    }

    private final SavedStates files;
    private final StateRecords records;
    private final Sender sender;
    private final String nodeId;
    private final String hostname;
    private final InstantSource clock;
    private final Instant started;

    private Instant saveFailed = Instant.MIN;
    private boolean unsent;
    private int sentWithoutImages;
    private Instant lastSend = Instant.MIN;
    private Instant pruned = Instant.MIN;
    private int sendsSincePruning;
    private String logged = "";

    public StateSaves(
            SavedStates files,
            StateRecords records,
            Sender sender,
            String nodeId,
            String hostname,
            InstantSource clock) {
        this.files = files;
        this.records = records;
        this.sender = sender;
        this.nodeId = nodeId;
        this.hostname = hostname;
        this.clock = clock;
        this.started = clock.instant();
    }

    /**
     * Does what is due. Asks other managers only then, and throws {@link ControlFailure} if they do not answer.
     *
     * @param state as this manager knows it
     */
    public void pass(ClusterState state, boolean leads) {
        if (state.cluster().isEmpty()) {
            return;
        }
        var cluster = state.cluster().get();
        var target = cluster.getBackupTarget();
        boolean sends = leads && cluster.hasBackupTarget() && !UnconfirmedRestores.isIn(state);
        boolean changed = sends && isChangeDue(state, target);
        if (isWithin(START_DELAY, started)
                && !changed
                && !Timestamps.instant(target.getSetAt()).isAfter(started)) {
            return;
        }
        if (!isWithin(RETRY, saveFailed)) {
            unsent |= saveIfDue();
        }
        unsent &= sends;
        boolean due =
                unsent || target.hasStateFailure() || !isWithin(INTERVAL, Timestamps.instant(target.getStateSentAt()));
        if (changed
                || (sends
                        && due
                        && !isWithin(
                                sendRetry(),
                                Timestamps.instant(target.getStateFailure().getAt())))) {
            send().ifPresent(this::log);
        }
    }

    private boolean isChangeDue(ClusterState state, BackupTarget target) {
        return !isWithin(CHANGE_PAUSE, lastSend)
                && !isWithin(
                        CHANGE_PAUSE,
                        Timestamps.instant(target.getStateFailure().getAt()))
                && UnsentChanges.since(state)
                        .filter(since -> !isWithin(CHANGE_DELAY, since))
                        .isPresent();
    }

    /** Each state that arrives without its images displaces an older one at the target, so those attempts become rare. */
    private Duration sendRetry() {
        return unsent || sentWithoutImages < 2 ? RETRY : sentWithoutImages == 2 ? Duration.ofHours(1) : INTERVAL;
    }

    /** Either way, so that a clock that was set back delays nothing for long. */
    private boolean isWithin(Duration span, Instant then) {
        var now = clock.instant();
        return then.isAfter(now.minus(span)) && then.isBefore(now.plus(span));
    }

    private boolean saveIfDue() {
        var saved = SavedState.newBuilder().setManager(hostname);
        try {
            var newest = files.newest();
            if (newest.filter(at -> isWithin(INTERVAL, at)).isPresent()) {
                return false;
            }
            newest.map(Timestamps::of).ifPresent(saved::setAt);
            var at = clock.instant();
            files.save(records.read(), at);
            saved.setAt(Timestamps.of(at));
        } catch (IOException e) {
            saveFailed = clock.instant();
            saved.setFailure(failure(e));
            log("the cluster's state was not saved: " + saved.getFailure().getMessage());
        }
        records.saved(nodeId, saved.build());
        return !saved.hasFailure();
    }

    /** Sends the state now. Returns why that failed, if it did. */
    public Optional<String> send() {
        var state = records.read();
        var cluster = state.cluster().orElseThrow();
        if (!cluster.hasBackupTarget()) {
            return Optional.of("the cluster has no backup target: set one with 'muster backup target ADDRESS'");
        }
        if (UnconfirmedRestores.isIn(state)) {
            return Optional.of(UnconfirmedRestores.REFUSAL);
        }
        var target = cluster.getBackupTarget();
        var at = clock.instant();
        unsent = false;
        lastSend = at;
        boolean prune = sendsSincePruning >= SENDS_PER_PRUNING || !isWithin(INTERVAL, pruned);
        Sent sent;
        try {
            var file = files.outgoing(state, at);
            try {
                sent = sender.send(target.getState(), file, state, hostname, at, prune);
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException | ControlFailure e) {
            var failure = failure(e);
            records.sent(
                    target, stored -> stored.setStateFailure(StorageFailures.after(stored.getStateFailure(), failure)));
            return Optional.of("the cluster's state was not sent to the backup target: " + failure.getMessage());
        }
        pruned = prune ? at : pruned;
        sendsSincePruning = prune ? 1 : sendsSincePruning + 1;
        if (sent.lacking().isPresent()) {
            sentWithoutImages++;
            var failure = failure("the backup is incomplete: " + sent.lacking().get());
            records.sent(
                    target,
                    stored -> sent.into(stored)
                            .setStateFailure(StorageFailures.after(stored.getStateFailure(), failure))
                            .setStateVersion(state.version()));
            return Optional.of(failure.getMessage());
        }
        sentWithoutImages = 0;
        records.sent(
                target,
                stored -> sent.into(stored)
                        .setStateSentAt(Timestamps.of(at))
                        .setStateVersion(state.version())
                        .clearStateFailure());
        logged = "";
        return Optional.empty();
    }

    private StorageFailure failure(Exception cause) {
        return failure(cause instanceof FileSystemException ? cause.toString() : String.valueOf(cause.getMessage()));
    }

    /** An interrupt means that the manager stops, which is no failure to record. */
    private StorageFailure failure(String message) {
        if (Thread.currentThread().isInterrupted()) {
            throw ControlFailure.unavailable("the manager is stopping");
        }
        return StorageFailure.newBuilder()
                .setAt(Timestamps.of(clock.instant()))
                .setNode(hostname)
                .setMessage(message)
                .build();
    }

    private void log(String problem) {
        if (!problem.equals(logged)) {
            logged = problem;
            LOG.log(System.Logger.Level.WARNING, "{0}", problem);
        }
    }
}

package dev.muster.manager.consequence;

import dev.muster.api.AuditText;
import dev.muster.api.ChangeSet;
import dev.muster.api.Cluster;
import dev.muster.api.Consequence;
import dev.muster.api.Kind;
import dev.muster.api.StorageOperation;
import dev.muster.api.Timestamps;
import dev.muster.api.UnseenLoss;
import dev.muster.api.label.VolumeLabels;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.StateBounds;
import dev.muster.manager.storage.Retention;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Keeps lost protection of data that no person was shown, until it is dismissed or the protection is back. It is written
 * in the change set that causes it. Pure.
 */
public final class UnseenLosses {
    /** They are part of the cluster object. The oldest are dropped. */
    static final int MAX_LOSSES = 100;

    /** These are dropped last, because they also delay a pruning or refuse a deploy. */
    private static final Set<Consequence.Type> GUARDS =
            Set.of(Consequence.Type.FEWER_BACKUPS, Consequence.Type.LEFT_BY_MIGRATION);

    private UnseenLosses() {}

    /** Those that still hold, oldest first. */
    public static List<UnseenLoss> open(ClusterState state) {
        return state.cluster().orElse(Cluster.getDefaultInstance()).getUnseenLossesList().stream()
                .filter(loss -> holds(state, loss.getConsequence()))
                .toList();
    }

    /** Those about services that a forced finish has left, and that have not started here since. */
    public static List<UnseenLoss> leftByMigration(ClusterState state) {
        return state.cluster().orElse(Cluster.getDefaultInstance()).getUnseenLossesList().stream()
                .filter(loss -> loss.getConsequence().getType() == Consequence.Type.LEFT_BY_MIGRATION
                        && holds(state, loss.getConsequence()))
                .toList();
    }

    /** The same for a loss that happens again. */
    public static String id(Consequence loss) {
        return loss.getObject() + "/" + loss.getType();
    }

    /** Adds the losses of a rollback that a loop has decided. */
    public static ChangeSetBuilder withRollback(ClusterState state, ChangeSetBuilder changes) {
        update(state, changes, Consequences.of(state, changes), service -> "an automatic rollback of " + service);
        return changes;
    }

    /**
     * Adds to the changes their losses, and drops those that have ended, so that none of them can return. The changes
     * must not be refused for this, so a full state keeps nothing.
     *
     * @param unseen their consequences; empty if a person is shown them
     * @param cause names the change, given the name of a service
     */
    public static void update(
            ClusterState state, ChangeSetBuilder changes, List<Consequence> unseen, UnaryOperator<String> cause) {
        var stored = state.cluster().orElse(Cluster.getDefaultInstance()).getUnseenLossesList();
        boolean mayEnd =
                !stored.isEmpty() && (changes.writes(Kind.KIND_SERVICE) || changes.writes(Kind.KIND_OPERATION));
        if (!(mayEnd || unseen.stream().anyMatch(Consequence::getLoss))) {
            return;
        }
        var after = changes.appliedTo(state);
        var changeSet = changes.build();
        var kept = new LinkedHashMap<String, UnseenLoss>();
        open(after).stream()
                .filter(loss -> holds(state, loss.getConsequence()) && !isRestored(changeSet, loss.getConsequence()))
                .forEach(loss -> kept.put(id(loss.getConsequence()), loss));
        for (var loss : unseen) {
            if (holds(after, loss) && !isAcceptedByLabel(after, loss) && StateBounds.room(state) > 0) {
                kept.merge(
                        id(loss),
                        UnseenLoss.newBuilder()
                                .setConsequence(loss.toBuilder().setText(AuditText.shortened(loss.getText())))
                                .setAt(Timestamps.of(changes.at()))
                                .setCause(cause.apply(loss.getService()))
                                .build(),
                        UnseenLosses::again);
            }
        }
        var surplus = kept.values().stream()
                .sorted(Comparator.comparing(
                        loss -> GUARDS.contains(loss.getConsequence().getType())))
                .limit(Math.max(0, kept.size() - MAX_LOSSES))
                .toList();
        kept.values().removeAll(surplus);
        store(after, changes, List.copyOf(kept.values()));
    }

    private static boolean isAcceptedByLabel(ClusterState state, Consequence loss) {
        return (loss.getType() == Consequence.Type.OTHER_DATA || loss.getType() == Consequence.Type.EMPTY_VOLUME)
                && state.serviceNamed(loss.getService())
                        .filter(service -> VolumeLabels.accepts(service.getSpec(), loss.getObject()))
                        .isPresent();
    }

    /** A further cut of a retention holds the backups anew, and ends only when both cuts are undone. */
    private static UnseenLoss again(UnseenLoss first, UnseenLoss next) {
        if (first.getConsequence().getType() != Consequence.Type.FEWER_BACKUPS) {
            return first;
        }
        var both = next.toBuilder();
        var loss = both.getConsequenceBuilder();
        first.getConsequence()
                .getKeepMap()
                .forEach((period, count) -> loss.putKeep(period, Math.max(count, loss.getKeepOrDefault(period, 0))));
        return both.build();
    }

    /** Drops those with these {@link #id}s. */
    public static void dismiss(ClusterState state, ChangeSetBuilder changes, List<String> ids) {
        if (!ids.isEmpty()) {
            store(
                    changes.appliedTo(state),
                    changes,
                    open(state).stream()
                            .filter(loss -> !ids.contains(id(loss.getConsequence())))
                            .toList());
        }
    }

    private static void store(ClusterState after, ChangeSetBuilder changes, List<UnseenLoss> losses) {
        var cluster = after.cluster().orElseThrow();
        if (!losses.equals(cluster.getUnseenLossesList())) {
            changes.update(cluster.toBuilder()
                    .clearUnseenLosses()
                    .addAllUnseenLosses(losses)
                    .build());
        }
    }

    /** False for other types, and for a volume in which the managers know of no data. */
    private static boolean holds(ClusterState state, Consequence loss) {
        var name = loss.getObject();
        return switch (loss.getType()) {
            case BACKUPS_END ->
                hasData(state, name)
                        && CopyConsequences.inForce(state, name).getSchedule().isEmpty();
            case FEWER_BACKUPS ->
                hasData(state, name)
                        && Retention.keepsFewer(
                                CopyConsequences.inForce(state, name).getKeepMap(), loss.getKeepMap());
            case STANDBY_ENDS ->
                hasData(state, name) && !CopyConsequences.inForce(state, name).hasStandby();
            case OTHER_DATA ->
                (loss.getUnmanaged() || hasData(state, name))
                        && state.serviceNamed(loss.getService()).isPresent()
                        && !mounts(state, loss, mounted -> mounted.place().equals(loss.getMount()));
            case EMPTY_VOLUME -> mounts(state, loss, _ -> true);
            case LEFT_BY_MIGRATION ->
                state.serviceNamed(name).stream().allMatch(own -> own.getPortsHeld() || own.getPendingDelete());
            default -> false;
        };
    }

    static boolean hasData(ClusterState state, String name) {
        return VolumeRecords.named(state, name).anyMatch(VolumeRecords::hasHome)
                || !state.nodesWithVolume(name).isEmpty()
                || state.clusterVolumes().containsKey(name);
    }

    private static boolean mounts(ClusterState state, Consequence loss, Predicate<Mounted> where) {
        return state.serviceNamed(loss.getService()).stream()
                .flatMap(service -> Mounted.by(service).stream())
                .anyMatch(where.and(mounted -> mounted.name().equals(loss.getObject())));
    }

    /** Who asks for the data of an empty volume has seen that it is empty. */
    private static boolean isRestored(ChangeSet changes, Consequence loss) {
        return loss.getType() == Consequence.Type.EMPTY_VOLUME
                && changes.getChangesList().stream()
                        .map(change -> change.getObject().getOperation())
                        .filter(operation -> StorageOperations.names(operation).contains(loss.getObject()))
                        .map(StorageOperation::getType)
                        .anyMatch(
                                type -> type == StorageOperation.Type.RESTORE || type == StorageOperation.Type.PROMOTE);
    }
}

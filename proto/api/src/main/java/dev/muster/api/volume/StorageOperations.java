package dev.muster.api.volume;

import com.google.protobuf.Timestamp;
import dev.muster.api.StorageOperation;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.api.WorkVolume;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** What the state of an operation on volumes means, and its words for users. Pure. */
public final class StorageOperations {
    private static final String FAILOVER = "-failover";

    private StorageOperations() {}

    /** The last backup of the data that the volume has now. One of a deleted volume of that name does not protect it. */
    public static Optional<VolumeBackup> lastBackup(Volume volume) {
        var id = volume.getVersion().getId();
        return volume.getBackupsList().reversed().stream()
                .filter(backup -> id.isEmpty()
                        || List.of(id, "").contains(backup.getVersion().getId()))
                .filter(backup -> !backup.getDiscarded())
                .findFirst();
    }

    public static boolean ended(StorageOperation operation) {
        return operation.getStep() == StorageOperation.Step.DONE || operation.getStep() == StorageOperation.Step.FAILED;
    }

    /** Whether it stops the tasks of its volumes, to give these another home or other content. */
    public static boolean switches(StorageOperation operation) {
        return operation.getType() == StorageOperation.Type.MOVE
                || operation.getType() == StorageOperation.Type.RESTORE
                || operation.getType() == StorageOperation.Type.PROMOTE;
    }

    /** The directory in which the old home of a failover sets its volumes aside. */
    public static String asideOfFailover(StorageOperation promotion) {
        return promotion.getMeta().getCreatedAt().getSeconds() + "-" + promotion.getId() + FAILOVER;
    }

    /** Whether the node keeps this directory for a week instead of a day: nobody was watching when its data was given up. */
    public static boolean isOfFailover(String aside) {
        return aside.endsWith(FAILOVER);
    }

    public static List<String> names(StorageOperation operation) {
        return operation.getVolumesList().stream().map(WorkVolume::getName).toList();
    }

    /** Such as "move of shop_db to node-3". */
    public static String title(StorageOperation operation, UnaryOperator<String> current) {
        UnaryOperator<String> hostname = id -> operation.getHostnamesOrDefault(id, current.apply(id));
        var volumes = String.join(", ", names(operation));
        var to = hostname.apply(operation.getTo());
        return switch (operation.getType()) {
            case BACKUP -> "backup of " + volumes + " on " + hostname.apply(operation.getFrom());
            case MOVE -> "move of " + volumes + " to " + to;
            case RESTORE -> "restore of " + volumes + " on " + to;
            case STANDBY -> "standby copy of " + volumes + " to " + to;
            case PROMOTE ->
                operation.hasMaxLoss()
                        ? "failover of " + volumes + " to " + to
                        : "promotion of " + volumes + " on " + to;
            case ADOPT -> "adoption of " + volumes + " on " + to;
            case PRUNE -> "pruning of backups on " + to;
            case RETIRE ->
                operation.getVolumesList().stream().anyMatch(volume -> isOfFailover(volume.getAside()))
                        ? "setting aside of the old data of " + volumes + " on " + to
                        : "removal of the old copy of " + volumes + " on " + to;
            case UNRECOGNIZED -> "operation on " + volumes;
        };
    }

    public static String status(StorageOperation operation) {
        return status(operation, StorageOperations::time);
    }

    public static String status(StorageOperation operation, Function<Timestamp, String> time) {
        if (!operation.getWaitsFor().isEmpty()) {
            return "waiting for the " + operation.getWaitsFor();
        }
        var volumes = String.join(", ", names(operation));
        return switch (operation.getStep()) {
            case WAITING -> "waiting";
            case PREPARING -> "checking that the tasks can start there";
            case COPYING -> switches(operation) ? "copying" : "running";
            case STOPPING -> "stopping any tasks that use " + volumes;
            case SWITCHING -> "switching " + volumes + " to the copy";
            case STARTING -> "starting any tasks that use " + volumes;
            case DONE ->
                "done"
                        + (operation.hasDataAt()
                                ? ", with the data of " + time.apply(operation.getDataAt())
                                        + (operation.getVolumesCount() > 1 ? " or later" : "")
                                : "")
                        + (operation.getWarning().isEmpty() ? "" : ", but " + operation.getWarning());
            case FAILED -> "failed: " + operation.getError();
            case UNRECOGNIZED -> "unknown";
        };
    }

    /** In whole seconds, as {@code volume restore --at} takes it. */
    public static String time(Timestamp time) {
        return Instant.ofEpochSecond(time.getSeconds()).toString();
    }
}

package dev.muster.cli.backup;

import com.google.protobuf.Timestamp;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.api.text.ShownText;
import dev.muster.api.volume.StorageOperations;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.Row;
import dev.muster.cli.progress.StorageProgress;
import dev.muster.host.SizeText;
import java.util.stream.Stream;

/** {@code muster backup ls}: the backups that managers know of, with the last attempt if it has failed. */
final class BackupList {
    private static final Listing LISTING = Listing.columns("Volume", "Time", "Node", "Size", "Snapshot", "Result");
    private static final int SHORT_ID = 8;

    private BackupList() {}

    static Command command() {
        return Command.of(
                        "ls",
                        "[OPTIONS] [VOLUME]",
                        "List volume backups",
                        () -> new Flags().format(),
                        BackupList::print)
                .alias("list");
    }

    private static void print(Invocation invocation) {
        var storage = StorageProgress.list(invocation);
        var names = invocation.operands();
        var volumes = storage.getVolumesList().stream()
                .filter(volume -> names.isEmpty() || names.contains(volume.getName()) || names.contains(volume.getId()))
                .toList();
        if (volumes.isEmpty() && !names.isEmpty()) {
            throw new CommandFailure("no backup of volume " + names.getFirst() + " was found");
        }
        LISTING.print(
                invocation.console(),
                invocation.text("format"),
                volumes.stream().flatMap(BackupList::rows).toList());
        var console = invocation.console();
        if (!storage.hasTarget()) {
            console.warn("The cluster has no backup target. Set one with: muster backup target ADDRESS");
        }
        volumes.stream()
                .filter(volume -> storage.getOverdueList().contains(volume.getId()))
                .forEach(volume -> console.warn("The backup of " + volume.getId() + " has been overdue since "
                        + StorageOperations.time(volume.getBackupDueAt()) + "."));
        if (storage.getTarget().hasPruneFailure()) {
            console.warn("Pruning or checking the backups has failed: "
                    + ShownText.line(storage.getTarget().getPruneFailure().getMessage()));
        }
    }

    private static Stream<Row> rows(Volume volume) {
        var backups = volume.getBackupsList().stream().map(backup -> row(volume, backup));
        if (!volume.hasBackupFailure()) {
            return backups;
        }
        var failure = volume.getBackupFailure();
        var failed = row(volume, failure.getAt(), failure.getNode(), 0)
                .with("Size", "")
                .with("Snapshot", "")
                .with("Result", "failed: " + ShownText.line(failure.getMessage()));
        return Stream.concat(backups, Stream.of(failed));
    }

    private static Row row(Volume volume, VolumeBackup backup) {
        String snapshot = backup.getSnapshot();
        return row(volume, backup.getAt(), backup.getNode(), backup.getBytes())
                .with("Size", backup.getBytes() == 0 ? "unknown" : SizeText.onDisk(backup.getBytes()))
                .with("Snapshot", snapshot.substring(0, Math.min(SHORT_ID, snapshot.length())))
                .with(
                        "Result",
                        backup.getWarning().isEmpty() ? "ok" : "ok, but " + ShownText.line(backup.getWarning()));
    }

    private static Row row(Volume volume, Timestamp at, String node, long bytes) {
        return Row.of("Volume", volume.getId(), "Time", StorageOperations.time(at), "Node", node)
                .time("Time", at)
                .number("Size", bytes != 0, bytes);
    }
}

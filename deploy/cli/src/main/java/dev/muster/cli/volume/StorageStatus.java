package dev.muster.cli.volume;

import dev.muster.api.ListStorageResponse;
import dev.muster.api.StandbyCopy;
import dev.muster.api.StorageOperation;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.api.text.ShownText;
import dev.muster.api.volume.StorageOperations;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.output.AdviceLines;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.output.Row;
import dev.muster.cli.progress.StorageProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;

/** {@code muster volume status}: the records of volumes, and the operations that are under way. */
final class StorageStatus {
    private static final Listing VOLUMES =
            Listing.columns("Name=VOLUME", "Node", "Backup=LAST BACKUP", "Standby=STANDBY COPY", "Problem");
    private static final Listing OPERATIONS = Listing.columns("ID=OPERATION", "Title=WHAT", "Since", "Status");

    /** How long the end of an operation that a user has asked for is shown. */
    private static final Duration RECENT = Duration.ofHours(1);

    private StorageStatus() {}

    static void print(Invocation invocation) {
        var storage = StorageProgress.list(invocation);
        var now = invocation.now();
        boolean plain = invocation.text("format").isEmpty();
        VOLUMES.print(invocation, storage.getVolumesList(), volume -> row(storage, volume, now, plain));
        if (!plain) {
            return;
        }
        for (var advice : new TreeMap<>(storage.getAdviceMap()).values()) {
            var clauses = clauses(ShownText.line(advice));
            invocation.print("");
            invocation.print(clauses.getFirst());
            AdviceLines.aligned("  ", clauses.subList(1, clauses.size())).forEach(invocation::print);
        }
        var operations = operations(storage, now, _ -> true);
        if (!operations.isEmpty()) {
            invocation.print("");
            OPERATIONS.print(invocation.console(), "", operations);
        }
    }

    private static List<Row> operations(ListStorageResponse storage, Instant now, Predicate<StorageOperation> wanted) {
        return storage.getOperationsList().stream()
                .filter(one -> !StorageOperations.ended(one)
                        || Timestamps.instant(one.getStepAt()).plus(RECENT).isAfter(now))
                .filter(wanted)
                .map(one -> Row.of(
                                "ID",
                                one.getId(),
                                "Title",
                                StorageOperations.title(one, id -> storage.getHostnamesOrDefault(id, id)),
                                "Since",
                                RelativeTime.ago(one.getStepAt(), now),
                                "Status",
                                ShownText.line(StorageOperations.status(one)))
                        .time("Since", one.getStepAt()))
                .toList();
    }

    /** The cause, and then each way out. An error in parentheses stays whole. */
    private static List<String> clauses(String advice) {
        return List.of(advice.split("; (?![^(]*\\))", -1));
    }

    /** @param brief whether the ways out are printed below the table */
    private static Row row(ListStorageResponse storage, Volume volume, Instant now, boolean brief) {
        var operations = operations(
                storage,
                now,
                one -> one.getVolumesList().stream()
                        .anyMatch(work -> work.getId().equals(volume.getId())));
        return Row.of(
                        "Name",
                        volume.getId(),
                        "Node",
                        volume.getHome().isEmpty()
                                ? "(no data)"
                                : node(storage, volume.getHome(), volume.getHomeName()),
                        "Backup",
                        StorageOperations.lastBackup(volume)
                                .map(last -> RelativeTime.ago(last.getAt(), now))
                                .orElse(""),
                        "Standby",
                        volume.hasStandby()
                                ? copy(storage, volume.getStandby(), now)
                                : volume.hasOldCopy() ? copy(storage, volume.getOldCopy(), now) + " (old copy)" : "",
                        "Problem",
                        ShownText.line(String.join("; ", problems(storage, volume, brief))))
                .with("Operations", operations.stream().map(Row::json).toList())
                .time(
                        "Backup",
                        StorageOperations.lastBackup(volume)
                                .orElse(VolumeBackup.getDefaultInstance())
                                .getAt())
                .time("Standby", (volume.hasStandby() ? volume.getStandby() : volume.getOldCopy()).getAt());
    }

    private static String copy(ListStorageResponse storage, StandbyCopy copy, Instant now) {
        return node(storage, copy.getNodeId(), "a node") + ", " + RelativeTime.ago(copy.getAt(), now);
    }

    private static String node(ListStorageResponse storage, String id, String lastName) {
        return storage.containsHostnames(id)
                ? storage.getHostnamesOrThrow(id) + (storage.getDownList().contains(id) ? " (down)" : "")
                : lastName + " (removed)";
    }

    private static List<String> problems(ListStorageResponse storage, Volume volume, boolean brief) {
        var problems = new ArrayList<String>();
        if (storage.containsAdvice(volume.getId())) {
            var advice = storage.getAdviceOrThrow(volume.getId());
            problems.add(brief ? clauses(advice).getFirst().replace("volume " + volume.getName() + " ", "") : advice);
        }
        if (volume.hasBackupDueAt() && !storage.hasTarget()) {
            problems.add("no backup target");
        }
        if (storage.getOverdueList().contains(volume.getId())) {
            problems.add("backup overdue");
        }
        if (volume.hasBackupFailure()) {
            problems.add("backup failed: " + volume.getBackupFailure().getMessage());
        }
        if (volume.hasStandbyFailure()) {
            problems.add("standby copy failed: " + volume.getStandbyFailure().getMessage());
        }
        if (storage.containsGaps(volume.getId())) {
            problems.add(storage.getGapsOrThrow(volume.getId()));
        }
        StorageOperations.lastBackup(volume)
                .map(VolumeBackup::getWarning)
                .filter(text -> !text.isEmpty())
                .ifPresent(problems::add);
        return problems;
    }
}

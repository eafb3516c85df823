package dev.muster.manager.dashboard.view.stack;

import com.google.protobuf.Timestamp;
import dev.muster.api.CopyStatus;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageText;
import dev.muster.manager.dashboard.view.volume.VolumeCopies;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.StorageHealth;
import dev.muster.manager.service.volume.NewestCopy;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.storage.BackupStatus;
import dev.muster.manager.storage.VolumePolicies;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A volume or another mount of a stack, and what would be lost of it now. Pure.
 *
 * @param link empty if it has no page
 * @param node where the data is; empty if Muster keeps no track of that, or there is no data
 * @param notes what is wrong with its copies, and what they lack
 * @param backup the id of the dialog on its page that makes a backup; empty if none can be made now
 */
public record DataAtRisk(
        String name,
        String link,
        String node,
        Loss nodeFails,
        Loss damaged,
        List<String> notes,
        String backup,
        boolean needsTarget) {
    private static final int MAX_ROWS = 100;

    /**
     * What one kind of accident would cost.
     *
     * @param copy the copy that would be used, or why there is none
     * @param planned whether such copies are made regularly
     */
    public record Loss(Mark mark, String amount, String copy, boolean planned) {
        Loss with(boolean failed, boolean overdue) {
            return and(failed ? " The last attempt failed." : overdue ? " The next is overdue." : "");
        }

        Loss and(String more) {
            return new Loss(mark, amount, copy + more, planned);
        }
    }

    static List<DataAtRisk> of(PageModel model, List<Service> services) {
        var users = services.stream()
                .filter(service -> service.getSpec().getTask().getContainer().getMountsCount() > 0)
                .map(Names::of)
                .collect(Collectors.toSet());
        if (users.isEmpty()) {
            return List.of();
        }
        var records = model.state().volumes().values().stream().collect(Collectors.groupingBy(Volume::getName));
        return BackupStatus.of(model.state(), model.now()).getVolumesList().stream()
                .filter(status -> status.getServicesList().stream().anyMatch(users::contains))
                .limit(MAX_ROWS)
                .sorted(Comparator.comparing(status -> status.getNode().isEmpty()))
                .map(status -> of(model, status, records.getOrDefault(status.getName(), List.of())))
                .toList();
    }

    /** Several nodes may each have a volume of the name. One without a record has no copies. */
    private static Volume record(ClusterState state, CopyStatus status, List<Volume> records) {
        String node = status.getNode().split(" ", 2)[0];
        return records.stream()
                .filter(volume -> !VolumeRecords.hasHome(volume)
                        ? node.isEmpty()
                        : node.equals(volume.getHomeName()) || node.equals(NodeName.of(state, volume.getHome())))
                .findFirst()
                .orElse(Volume.getDefaultInstance());
    }

    private static DataAtRisk of(PageModel model, CopyStatus status, List<Volume> records) {
        var state = model.state();
        Volume volume = record(state, status, records);
        var newest = NewestCopy.of(state, volume);
        boolean target = StorageHealth.hasTarget(state);
        boolean standby = volume.getPolicy().hasStandby();
        // Losses count until now, because a host whose node is down may still take writes.
        Loss damaged = sinceBackup(model, status, newest, target);
        boolean standbyLate = VolumePolicies.standbyLate(volume, model.now());
        Loss nodeFails;
        if (newest.standby().isPresent() && newest.isUsableStandby()) {
            var copy = newest.standby().get();
            nodeFails = new Loss(
                    standby && !volume.hasStandbyFailure() && !standbyLate ? Mark.OK : Mark.WARN,
                    writes(copy.getAt(), model.now()),
                    (copy.getAside().isEmpty() ? "Standby copy on " : "Old copy on ") + status.getOtherNode() + ".",
                    standby);
        } else {
            nodeFails = new Loss(damaged.mark(), damaged.amount(), withoutStandby(newest, status), standby);
        }
        String stale = newest.noLongerUpdated()
                .map(copy -> " That copy is " + model.age(copy.getAt()).span() + " old, and no longer updated.")
                .orElse("");
        // The losses say these in a few words, and the page's problems give the reasons.
        var inLosses = remarks(BackupStatus.delays(state, newest, model.now())).toList();
        return new DataAtRisk(
                status.getName(),
                status.getName().matches("[\\w.-]+") ? "/volumes/" + status.getName() : "",
                status.getNode(),
                nodeFails.with(volume.hasStandbyFailure(), standbyLate).and(stale),
                damaged.with(volume.hasBackupFailure(), target && VolumePolicies.overdue(volume, model.now())),
                remarks(status)
                        .filter(note -> !inLosses.contains(note))
                        .map(note -> Words.sentence(PageText.of(note)))
                        .filter(note -> !damaged.copy().contains(note))
                        .toList(),
                target
                                && !VolumeState.of(state, volume).isUnusable()
                                && (records.isEmpty()
                                        || (records.contains(volume) && VolumeCopies.isShown(state, volume)))
                        ? "backup" + volume.getId().replaceFirst("^[^@]*", "")
                        : "",
                !target);
    }

    private static Stream<String> remarks(CopyStatus status) {
        return Stream.concat(status.getProblemsList().stream(), status.getNotesList().stream());
    }

    private static Loss sinceBackup(PageModel model, CopyStatus status, NewestCopy newest, boolean target) {
        Volume volume = newest.volume();
        boolean scheduled = !volume.getPolicy().getSchedule().isEmpty();
        boolean onTime = scheduled && !volume.hasBackupFailure() && !VolumePolicies.overdue(volume, model.now());
        var backup = newest.ownBackup();
        if (backup.isPresent()) {
            var at = backup.get().getAt();
            String copy = "Backup from " + model.age(at).minute() + "." + next(model, volume);
            return new Loss(onTime ? Mark.OK : Mark.WARN, writes(at, model.now()), copy, scheduled);
        }
        if (target && onTime && volume.hasBackupDueAt()) {
            return beforeFirstBackup(model, status, volume);
        }
        return new Loss(
                Mark.WARN, "Everything", target ? "No backup." + next(model, volume) : "No backup target.", scheduled);
    }

    private static Loss beforeFirstBackup(PageModel model, CopyStatus status, Volume volume) {
        Age due = model.age(volume.getBackupDueAt());
        return new Loss(
                status.getProblemsCount() == 0 ? Mark.NEUTRAL : Mark.WARN,
                "Everything",
                "The first backup is due " + (due.at().isAfter(model.now()) ? "at " + due.minute() : "now") + ".",
                true);
    }

    private static String withoutStandby(NewestCopy newest, CopyStatus status) {
        if (newest.standby().isEmpty()) {
            return newest.volume().getPolicy().hasStandby() ? "No standby copy yet." : "No standby copy.";
        }
        return newest.isStandby()
                ? "The standby copy is on " + status.getOtherNode() + "."
                : "The backup is newer than the standby copy.";
    }

    private static String writes(Timestamp copy, Instant end) {
        Instant at = Timestamps.instant(copy);
        return new Age(at, at.isAfter(end) ? at : end).span() + " of writes";
    }

    private static String next(PageModel model, Volume volume) {
        Age due = model.age(volume.getBackupDueAt());
        return due.at().isAfter(model.now()) ? " The next is at " + due.minute() + "." : "";
    }
}

package dev.muster.manager.dashboard.view.volume;

import dev.muster.api.StorageOperation;
import dev.muster.api.StorageOperations;
import dev.muster.api.Volume;
import dev.muster.host.SizeText;
import dev.muster.manager.dashboard.view.Fix;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageText;
import dev.muster.manager.dashboard.view.UsedBy;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.StorageHealth;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.NewestCopy;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.storage.CopyGap;
import dev.muster.manager.storage.OperationStep;
import dev.muster.manager.storage.Operations;
import dev.muster.manager.storage.VolumeGroup;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The backups, the standby copy and the operations of a volume, and what can be done with them. Pure.
 *
 * @param id the volume's name in calls and commands
 * @param home the name of the node with the data; empty if it was deleted
 * @param backups newest first
 * @param operations newest first
 * @param actions the likeliest one first
 * @param stopped the services whose tasks a move or a restore stops
 * @param companions the volumes that move with it
 * @param destinations some of the nodes to which it may move
 * @param newest which of two copies is newer, as a sentence; empty unless the home is lost and there are both
 * @param gaps the directories that its copies lack, as sentences
 */
public record VolumeCopies(
        String id,
        String home,
        String schedule,
        boolean live,
        List<Backup> backups,
        Optional<Standby> standby,
        List<Operation> operations,
        Offers offers,
        List<Fix> actions,
        UsedBy stopped,
        String companions,
        List<String> destinations,
        String newest,
        List<String> gaps) {
    private static final int MAX_OPERATIONS = 20;
    private static final int MAX_DESTINATIONS = 100;

    public record Backup(Age at, String node, String size) {}

    public record Standby(Age at, String node) {
        static Optional<Standby> of(PageModel model, Volume volume) {
            var state = model.state();
            return (NodeEligibility.unreachable(state.node(volume.getHome()))
                            ? NewestCopy.of(state, volume).standby()
                            : Optional.of(volume.getStandby()).filter(_ -> volume.hasStandby()))
                    .map(copy -> new Standby(model.age(copy.getAt()), NodeName.of(state, copy.getNodeId())));
        }
    }

    public record Operation(String id, String title, Mark mark, String status, Age since, boolean cancellable) {}

    /** The actions that can succeed as things are. */
    public record Offers(boolean backup, boolean restore, boolean move, boolean promote, Forget forget) {
        static Offers of(ClusterState state, Volume volume, boolean movable) {
            boolean readable = Operations.obstacle(state, volume.getHome()).isEmpty();
            boolean lost = NodeEligibility.unreachable(state.node(volume.getHome()));
            boolean target = StorageHealth.hasTarget(state);
            var copies = NewestCopy.of(state, volume);
            // Tasks wait for a node that is only down, also without a record.
            boolean empty = VolumeRecords.hasHome(volume)
                    && state.node(volume.getHome()).isEmpty()
                    && copies.standby().isEmpty();
            return new Offers(
                    target && readable,
                    target && volume.getBackupsCount() > 0,
                    readable && movable,
                    lost && copies.standby().isPresent(),
                    VolumeAdvice.rejoined(state, volume).isPresent()
                            ? Forget.REJOINED
                            : empty ? Forget.START_EMPTY : Forget.NO);
        }

        private List<Fix> actions(ClusterState state, Volume volume) {
            var all = new ArrayList<>(Fix.recovery(state, volume).stream().toList());
            BiConsumer<Boolean, Fix> add = (offered, fix) -> {
                if (offered && all.stream().noneMatch(known -> known.dialog().equals(fix.dialog()))) {
                    all.add(fix);
                }
            };
            add.accept(backup, Fix.onVolume("Back up now…", volume, "backup"));
            add.accept(!StorageHealth.hasTarget(state), Fix.SET_TARGET);
            add.accept(promote, Fix.onVolume("Fail over…", volume, "promote"));
            add.accept(restore, Fix.onVolume("Restore…", volume, "restore"));
            add.accept(restore, Fix.onVolume("Restore as a new volume…", volume, "restore-as"));
            add.accept(move, Fix.onVolume("Move…", volume, "move"));
            add.accept(forget != Forget.NO, Fix.onVolume("Start without its data…", volume, "forget"));
            return List.copyOf(all);
        }
    }

    /** What follows if the cluster forgets the volume's lost node. */
    public enum Forget {
        /** It is not offered. */
        NO,
        /** The host has joined again as a new node, and its data is used. */
        REJOINED,
        /** The tasks start with an empty volume. */
        START_EMPTY
    }

    static VolumeCopies of(PageModel model, Volume volume, Map<String, List<VolumeGroup.Use>> uses) {
        ClusterState state = model.state();
        var group = VolumeGroup.of(state, uses, volume.getName(), volume.getHome());
        boolean lost = NodeEligibility.unreachable(state.node(volume.getHome()));
        List<String> destinations = state.nodes().values().stream()
                .filter(node -> Nodes.mark(node) == Mark.OK && !node.getId().equals(volume.getHome()))
                .limit(MAX_DESTINATIONS)
                .map(node -> Nodes.reference(state, node))
                .sorted()
                .toList();
        var offers = Offers.of(
                state,
                volume,
                VolumeRecords.isSingle(volume)
                        && !destinations.isEmpty()
                        && CopyGap.of(group, volume.getName()).stream()
                                .allMatch(gap -> gap.kind() == CopyGap.Kind.EXTERNAL));
        return new VolumeCopies(
                volume.getId(),
                !VolumeRecords.hasHome(volume) ? "" : volume.getHomeName(),
                volume.getPolicy().getSchedule(),
                volume.getPolicy().getLive(),
                volume.getBackupsList().reversed().stream()
                        .map(one -> new Backup(model.age(one.getAt()), one.getNode(), SizeText.onDisk(one.getBytes())))
                        .toList(),
                Standby.of(model, volume),
                Operations.all(state).reversed().stream()
                        .filter(one -> one.getType() != StorageOperation.Type.PRUNE
                                && Operations.volumeIds(one).anyMatch(volume.getId()::equals))
                        .limit(MAX_OPERATIONS)
                        .map(one -> operation(model, one))
                        .toList(),
                offers,
                offers.actions(state, volume),
                UsedBy.of(group.uses().stream()
                        .map(use -> UsedBy.name(use.service()))
                        .toList()),
                Words.few(group.names().stream()
                        .filter(name -> !name.equals(volume.getName()))
                        .toList()),
                destinations,
                lost ? PageText.of(newest(NewestCopy.of(state, volume))) : "",
                CopyGap.of(group, volume.getName()).stream()
                        .map(gap -> Words.sentence(gap.warning()))
                        .toList());
    }

    private static String newest(NewestCopy copies) {
        if (copies.standby().isEmpty() || copies.backup().isEmpty()) {
            return "";
        }
        return Words.sentence(
                copies.isStandby()
                        ? copies.standbyText() + " is newer than all backups"
                        : copies.backupText() + " is newer than the standby copy");
    }

    private static Operation operation(PageModel model, StorageOperation operation) {
        boolean ended = StorageOperations.ended(operation);
        return new Operation(
                operation.getId(),
                Operations.title(model.state(), operation),
                !ended ? Mark.RUN : operation.getStep() == StorageOperation.Step.DONE ? Mark.OK : Mark.BAD,
                StorageOperations.status(operation, at -> model.age(at).clock() + " UTC"),
                model.age(operation.getStepAt()),
                !ended && !OperationStep.irreversible(operation));
    }

    /** What a move or a restore does to tasks, as a sentence. */
    public String stops() {
        return stopped.isNone()
                ? "No service uses it."
                : "The tasks of " + stopped.text() + " that use it stop, and start again when the data is in place.";
    }

    public boolean hasNewerBackup() {
        return standby.filter(copy -> !backups.isEmpty()
                        && backups.getFirst().at().at().isAfter(copy.at().at()))
                .isPresent();
    }
}

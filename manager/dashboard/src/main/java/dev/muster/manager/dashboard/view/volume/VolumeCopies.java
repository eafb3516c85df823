package dev.muster.manager.dashboard.view.volume;

import dev.muster.api.Names;
import dev.muster.api.StandbyCopy;
import dev.muster.api.StorageOperation;
import dev.muster.api.Volume;
import dev.muster.api.volume.StorageOperations;
import dev.muster.host.SizeText;
import dev.muster.manager.dashboard.view.Fix;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageText;
import dev.muster.manager.dashboard.view.UsedBy;
import dev.muster.manager.dashboard.view.VolumeWay;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.StorageHealth;
import dev.muster.manager.service.placement.HostAnswers;
import dev.muster.manager.service.volume.CopyList;
import dev.muster.manager.service.volume.DivergedCopies;
import dev.muster.manager.service.volume.FailingNodes;
import dev.muster.manager.service.volume.NewestCopy;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeState;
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
 * @param old the copies that are set aside for a day, newest first
 * @param ways what to do; empty if tasks can use the volume
 * @param operations newest first
 * @param actions the likeliest one first
 * @param stopped the services whose tasks a move or a restore stops
 * @param companions the volumes that move with it
 * @param destinations some of the nodes to which it may move
 * @param newest which of two copies is newer, as a sentence; empty unless the data is unusable and there are both
 * @param gaps the directories that its copies lack, as sentences
 * @param members what speaks against a restore while other members run, as sentences; usually empty
 * @param savedName the advised name for a restore into a new volume; usually empty
 */
public record VolumeCopies(
        String id,
        String home,
        String schedule,
        boolean live,
        List<Backup> backups,
        Optional<Standby> standby,
        boolean standbyUpdated,
        List<Standby> old,
        List<VolumeWay> ways,
        List<Operation> operations,
        Offers offers,
        List<Fix> actions,
        UsedBy stopped,
        String companions,
        List<String> destinations,
        String newest,
        List<String> gaps,
        String members,
        String savedName) {
    private static final int MAX_OPERATIONS = 20;
    private static final int MAX_DESTINATIONS = 100;

    /** A backup that is {@code diverged} has writes that the volume lacks. */
    public record Backup(Age at, String node, String size, boolean diverged) {}

    public record Standby(Age at, String node) {
        static Optional<Standby> of(PageModel model, Volume volume) {
            var state = model.state();
            return (VolumeState.of(state, volume).isUnusable()
                            ? NewestCopy.of(state, volume).standby()
                            : CopyList.existing(state, volume.getName(), volume.getStandby()))
                    .map(copy -> of(model, copy));
        }

        static Standby of(PageModel model, StandbyCopy copy) {
            return new Standby(model.age(copy.getAt()), NodeName.of(model.state(), copy.getNodeId()));
        }
    }

    public record Operation(String id, String title, Mark mark, String status, Age since, boolean cancellable) {}

    /** The actions that can succeed as things are. Tasks {@code mayRunOn} if their home cannot stop them. */
    public record Offers(
            boolean backup, boolean restore, boolean move, boolean promote, boolean needsForce, boolean mayRunOn) {
        static Offers of(ClusterState state, Volume volume, List<VolumeWay> ways, boolean movable) {
            var found = VolumeState.of(state, volume);
            boolean readable = found.isReadable()
                    && Operations.obstacle(state, volume.getHome()).isEmpty();
            boolean target = StorageHealth.hasTarget(state);
            var copies = NewestCopy.toBringBack(state, volume);
            var reach = HostAnswers.of(state, volume.getHome());
            return new Offers(
                    target && readable,
                    target && volume.getBackupsCount() > 0,
                    (readable && movable) || ways.stream().anyMatch(way -> way.is(VolumeAdvice.Action.MOVE)),
                    !ways.isEmpty()
                            && copies.standby()
                                    .filter(copy -> CopyList.isReachable(state, copy)
                                            && (found.isUnusable()
                                                    || copy.getAside().isEmpty()))
                                    .isPresent(),
                    ways.stream().noneMatch(way -> way.is(VolumeAdvice.Action.PROMOTE)),
                    reach.isAlive()
                            || reach.pending()
                            || FailingNodes.cause(state, volume).isPresent());
        }

        private List<Fix> actions(ClusterState state, Volume volume, List<VolumeWay> ways) {
            var all = new ArrayList<>(ways.stream().map(VolumeWay::fix).toList());
            BiConsumer<Boolean, Fix> add = (offered, fix) -> {
                if (offered
                        && all.stream()
                                .noneMatch(known -> known.address().equals(fix.address())
                                        && known.dialog().equals(fix.dialog()))) {
                    all.add(fix);
                }
            };
            add.accept(backup, Fix.onVolume("Back up now…", volume, "backup"));
            add.accept(!StorageHealth.hasTarget(state), Fix.SET_TARGET);
            add.accept(promote, Fix.onVolume("Fail over…", volume, "promote"));
            add.accept(restore, Fix.onVolume("Restore…", volume, "restore"));
            add.accept(restore, Fix.onVolume("Restore as a new volume…", volume, "restore-as"));
            add.accept(move, Fix.onVolume("Move…", volume, "move"));
            return List.copyOf(all);
        }
    }

    /** Whether the volume's page has a section for it. A global service has a record on each node, with nothing to show. */
    public static boolean isShown(ClusterState state, Volume volume) {
        return !volume.getImplicit()
                || VolumeRecords.isSingle(volume)
                || VolumeState.of(state, volume).isUnusable();
    }

    static VolumeCopies of(PageModel model, Volume volume, Map<String, List<VolumeGroup.Use>> uses) {
        ClusterState state = model.state();
        var group = VolumeGroup.of(state, uses, volume.getName(), volume.getHome());
        var ways = VolumeWay.all(state, volume);
        List<String> destinations = state.nodes().values().stream()
                .filter(node -> Nodes.mark(node) == Mark.OK && !node.getId().equals(volume.getHome()))
                .limit(MAX_DESTINATIONS)
                .map(node -> Nodes.reference(state, node))
                .sorted()
                .toList();
        var offers = Offers.of(
                state,
                volume,
                ways,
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
                        .map(one -> new Backup(
                                model.age(one.getAt()),
                                one.getNode(),
                                one.getBytes() == 0 ? "size unknown" : SizeText.onDisk(one.getBytes()),
                                one.getAt().equals(volume.getDivergence().getBackupAt())))
                        .toList(),
                Standby.of(model, volume),
                volume.getPolicy().hasStandby(),
                CopyList.existing(state, volume).stream()
                        .filter(copy -> !copy.getAside().isEmpty())
                        .map(copy -> Standby.of(model, copy))
                        .toList(),
                ways,
                Operations.all(state).reversed().stream()
                        .filter(one -> one.getType() != StorageOperation.Type.PRUNE
                                && Operations.volumeIds(one).anyMatch(volume.getId()::equals))
                        .limit(MAX_OPERATIONS)
                        .map(one -> operation(model, one))
                        .toList(),
                offers,
                offers.actions(state, volume, ways),
                UsedBy.of(group.uses().stream()
                        .map(use -> Names.of(use.service()))
                        .toList()),
                Words.few(group.names().stream()
                        .filter(name -> !name.equals(volume.getName()))
                        .toList()),
                destinations,
                ways.isEmpty() || volume.hasDivergence() ? "" : PageText.of(newest(NewestCopy.of(state, volume))),
                CopyGap.of(group, volume.getName()).stream()
                        .map(gap -> Words.sentence(gap.warning()))
                        .toList(),
                VolumeState.of(state, volume).isUnusable() ? "" : members(group.memberWarnings(state)),
                DivergedCopies.savedName(volume));
    }

    private static String members(List<String> warnings) {
        return warnings.isEmpty()
                ? ""
                : Words.sentence(warnings.getFirst())
                        + " To get deleted data back, choose “Restore as a new volume…” instead, and copy it from there.";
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
                StorageOperations.status(operation, at -> model.age(at).clock()),
                model.age(operation.getStepAt()),
                !ended && !OperationStep.irreversible(operation));
    }

    /** What a move or a restore does to tasks, as a sentence. */
    public String stops() {
        return stopped.isNone()
                ? "No service uses it."
                : "The tasks of " + stopped.text() + " that use it stop, and start again when the data is in place.";
    }

    /** The first way as a sentence, for the dialog of any other. */
    public String saferThan(String dialog) {
        return ways.isEmpty() || ways.getFirst().fix().dialog().equals(dialog)
                ? ""
                : ways.getFirst().text();
    }
}

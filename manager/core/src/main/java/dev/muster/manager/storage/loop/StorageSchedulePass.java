package dev.muster.manager.storage.loop;

import dev.muster.api.BackupTarget;
import dev.muster.api.ChangeSet;
import dev.muster.api.Cluster;
import dev.muster.api.Durations;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.StandbyCopy;
import dev.muster.api.StorageFailure;
import dev.muster.api.StorageOperation;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.volume.StorageFailures;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.service.schedule.Schedule;
import dev.muster.manager.service.volume.CopyList;
import dev.muster.manager.service.volume.DataGenerations;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.storage.Destinations;
import dev.muster.manager.storage.OperationStep;
import dev.muster.manager.storage.Operations;
import dev.muster.manager.storage.Retention;
import dev.muster.manager.storage.VolumeGroup;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One pass of {@link StorageScheduleReconciler}. One thread. */
final class StorageSchedulePass {
    private static final Duration BACKUP_RETRY = Duration.ofMinutes(5);
    private static final Duration ADOPTION_RETRY = Duration.ofSeconds(10);

    /** A first copy waits this long for the id of its volume, without which it gets no generation. */
    private static final Duration ID_AWAITED = Duration.ofMinutes(2);

    private static final Duration PRUNE_RETRY = Duration.ofHours(1);
    private static final Duration PRUNE_PAUSE = Duration.ofDays(1);
    private static final Duration CHECK_PAUSE = Duration.ofDays(7);

    /** Leaders whose clocks differ by less only delay a copy by that much. */
    private static final Duration CLOCK_ERROR = Duration.ofHours(1);

    /** A node that is down for this long gives its standby copy up to another one. */
    private static final Duration STANDBY_AWAITED = Duration.ofMinutes(5);

    /** Of each type on a node: each needs the space of a clone, and restic about 100 MB of memory. */
    private static final int MAX_AT_ONCE = 2;

    private final ClusterState state;
    private final Instant now;
    private final RandomGenerator random;
    private final String origin;
    private final List<StorageOperation> active;
    private final List<ChangeSet> changeSets = new ArrayList<>();
    private Optional<Instant> wakeup = Optional.empty();
    private Optional<Map<String, List<VolumeGroup.Use>>> uses = Optional.empty();

    StorageSchedulePass(ClusterState state, Instant now, RandomGenerator random, String origin) {
        this.state = state;
        this.now = now;
        this.random = random;
        this.origin = origin;
        this.active = new ArrayList<>(Operations.active(state));
    }

    Decision decide() {
        state.cluster()
                .filter(Cluster::hasBackupTarget)
                .map(Cluster::getBackupTarget)
                .ifPresent(target -> {
                    due(StorageOperation.Type.BACKUP, this::backupAt)
                            .forEach(volumes -> begin(Operations.backup(state, volumes, random, now), volumes));
                    prune(target);
                });
        due(StorageOperation.Type.STANDBY, this::standbyAt).forEach(this::standby);
        idle(StorageOperation.Type.STANDBY).filter(Volume::hasStandby).toList().forEach(this::dropStandby);
        idle(StorageOperation.Type.STANDBY).filter(Volume::hasOldCopy).toList().forEach(this::dropOldCopies);
        for (var volume : state.volumeIndex().explicit().values()) {
            if (volume.getAbsentOldDataCount() > 0 && volume.getHeldBy().isEmpty()) {
                var changes = new ChangeSetBuilder(now, origin);
                Operations.retireLateOldData(state, volume, changes, random);
                changeSets.add(changes.build());
            }
        }
        state.volumeIndex()
                .duplicated()
                .flatMap(found -> VolumeRecords.on(state, found.getName(), found.getNodeId()).stream())
                .forEach(this::leaveClonesBehind);
        return new Decision(changeSets, wakeup);
    }

    /** Standby copies go on beside a move or a restore, until that holds the volume. */
    private Stream<Volume> idle(StorageOperation.Type type) {
        var busy = active.stream()
                .filter(one -> one.getType() == type
                        || (type == StorageOperation.Type.BACKUP && OperationStep.excludesBackups(one)))
                .flatMap(Operations::volumeIds)
                .collect(Collectors.toSet());
        return state.volumeIndex().explicit().values().stream()
                .filter(volume ->
                        !busy.contains(volume.getId()) && volume.getHeldBy().isEmpty());
    }

    /** The volumes whose time has come, those of one task together, and those that have waited longest first. */
    private Collection<List<Volume>> due(StorageOperation.Type type, Function<Volume, Optional<Instant>> time) {
        return idle(type)
                .flatMap(volume -> time.apply(volume).filter(this::reached).map(at -> Map.entry(at, volume)).stream())
                .filter(entry -> canCopy(type, entry.getValue()))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .collect(Collectors.groupingBy(
                        volume -> List.of(
                                volume.getHome(),
                                volume.getPolicy().getServiceId(),
                                volume.getPolicy().getSlot()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values();
    }

    /** A standby copy needs a clone on the home's disk, which a backup may do without. */
    private boolean canCopy(StorageOperation.Type type, Volume volume) {
        if (!volume.hasVersion()
                && !reached(Timestamps.instant(volume.getHomedAt()).plus(ID_AWAITED))) {
            return false;
        }
        var found = VolumeState.of(state, volume);
        return found instanceof VolumeState.Available
                || (found instanceof VolumeState.ReadOnly && type == StorageOperation.Type.BACKUP);
    }

    /** If the home can take a new generation, then another node with the same version is not its disk, but a clone. */
    private void leaveClonesBehind(Volume volume) {
        if (volume.hasVersion()
                && canCopy(StorageOperation.Type.ADOPT, volume)
                && CopyList.otherNodeWithData(state, volume).isPresent()
                && active.stream()
                        .filter(one -> one.getType() != StorageOperation.Type.RETIRE
                                && one.getStep() != StorageOperation.Step.STARTING)
                        .flatMap(Operations::volumeIds)
                        .noneMatch(volume.getId()::equals)
                && reached(Collections.min(List.of(
                                DataGenerations.time(volume.getIssued()),
                                Timestamps.instant(volume.getMeta().getUpdatedAt())))
                        .plus(ADOPTION_RETRY))) {
            begin(Operations.adoption(List.of(volume), random, now), List.of(volume));
        }
    }

    private void dropOldCopies(Volume volume) {
        var old = CopyList.old(volume);
        var usable = old.stream()
                .filter(copy -> !reached(CopyList.usableUntil(copy)))
                .toList();
        if (usable.size() < old.size() && !CopyList.areNeeded(state, volume)) {
            var next = volume.toBuilder();
            CopyList.setOld(next, usable.stream());
            changeSets.add(
                    new ChangeSetBuilder(now, origin).update(next.build()).build());
        }
    }

    /** The default instance if its node no longer has it. */
    private StandbyCopy standbyOf(Volume volume) {
        return CopyList.existing(state, volume.getName(), volume.getStandby()).orElse(StandbyCopy.getDefaultInstance());
    }

    private boolean reached(Instant time) {
        if (time.isAfter(now)) {
            wakeup = wakeup.filter(time::isAfter).or(() -> Optional.of(time));
        }
        return !time.isAfter(now);
    }

    /** Whether a leader whose clock was ahead has stored this time of a past event. */
    private boolean isInFuture(Instant time) {
        return time.isAfter(now.plus(CLOCK_ERROR));
    }

    private Optional<Instant> backupAt(Volume volume) {
        var schedule = volume.getPolicy().getSchedule();
        if (!volume.hasBackupFailure()) {
            var due = Timestamps.instant(volume.getBackupDueAt());
            boolean wrong = isInFuture(due)
                    && (schedule.isEmpty()
                            || due.isAfter(Schedule.parse(schedule).next(now.plus(CLOCK_ERROR))));
            return volume.hasBackupDueAt() ? Optional.of(wrong ? now : due) : Optional.empty();
        }
        var failed = Timestamps.instant(volume.getBackupFailure().getAt());
        if (isInFuture(failed)) {
            return Optional.of(now);
        }
        var retry = failed.plus(BACKUP_RETRY);
        return Optional.of(
                schedule.isEmpty()
                        ? retry
                        : Collections.min(
                                List.of(retry, Schedule.parse(schedule).next(failed))));
    }

    private Optional<Instant> standbyAt(Volume volume) {
        if (!volume.getPolicy().hasStandby() || volume.getStandby().getReplaced()) {
            return Optional.empty();
        }
        var last = Timestamps.instant(
                volume.hasStandbyFailure()
                        ? volume.getStandbyFailure().getAt()
                        : standbyOf(volume).getAt());
        if (isInFuture(last)) {
            return Optional.of(now);
        }
        var pause = Durations.duration(volume.getPolicy().getStandby());
        return Optional.of(last.plus(volume.hasStandbyFailure() ? Durations.min(pause, BACKUP_RETRY) : pause));
    }

    private void begin(StorageOperation.Builder operation, List<Volume> volumes) {
        if (active.stream()
                        .filter(other -> other.getType() == operation.getType()
                                && other.getFrom().equals(operation.getFrom()))
                        .count()
                < MAX_AT_ONCE) {
            var changes = new ChangeSetBuilder(now, origin).create(operation.build());
            volumes.forEach(changes::require);
            changeSets.add(changes.build());
            active.add(operation.build());
        }
    }

    private void standby(List<Volume> volumes) {
        var first = volumes.getFirst();
        uses = uses.or(() -> Optional.of(VolumeGroup.uses(state)));
        var group = VolumeGroup.of(state, uses.orElseThrow(), first.getName(), first.getHome());
        var names = volumes.stream().map(Volume::getName).toList();
        var destinations = Destinations.forCopies(state);
        // Where the other volumes of its tasks have their copies, or are getting them.
        var present = Stream.concat(
                        group.records(state).stream()
                                .map(volume -> volume.getStandby().getNodeId()),
                        active.stream()
                                .filter(one -> one.getType() == StorageOperation.Type.STANDBY
                                        && Operations.volumeIds(one).anyMatch(group.names()::contains))
                                .map(StorageOperation::getTo))
                .filter(id -> !id.equals(first.getHome())
                        && state.node(id)
                                .filter(node -> keepsCopies(node, group, destinations))
                                .isPresent())
                .toList();
        var to = new Destinations(state)
                .forFailover(group, names, first.getHome(), present)
                .or(() -> present.stream().findFirst())
                .or(() -> destinations.choose(group, names, first.getHome()));
        if (to.isEmpty()) {
            var failure = StorageFailure.newBuilder()
                    .setAt(Timestamps.of(now))
                    .setNode(first.getHomeName())
                    .setMessage(destinations.explain(group, names, first.getHome()))
                    .build();
            volumes.forEach(volume -> changeSets.add(new ChangeSetBuilder(now, origin)
                    .update(volume.toBuilder()
                            .setStandbyFailure(StorageFailures.after(volume.getStandbyFailure(), failure))
                            .build())
                    .build()));
            return;
        }
        var inTheWay = volumes.stream()
                .flatMap(volume -> CopyList.fromFormerHome(state, volume, to.get()).stream()
                        .map(copy -> volume.toBuilder().setStandby(copy)))
                .toList();
        if (!inTheWay.isEmpty()) {
            inTheWay.forEach(this::setAside);
            return;
        }
        var operation = Operations.of(StorageOperation.Type.STANDBY, volumes, random, now)
                .setFrom(first.getHome())
                .setTo(to.get());
        for (int i = 0; i < volumes.size(); i++) {
            operation
                    .getVolumesBuilder(i)
                    .setDirectory(1 - standbyOf(volumes.get(i)).getDirectory());
        }
        begin(operation, volumes);
    }

    private void setAside(Volume.Builder withCopy) {
        if (active.stream()
                .noneMatch(one -> one.getType() == StorageOperation.Type.RETIRE
                        && one.getTo().equals(withCopy.getStandby().getNodeId())
                        && StorageOperations.names(one).contains(withCopy.getName()))) {
            var changes = new ChangeSetBuilder(now, origin);
            Operations.retireStandby(state, withCopy, true, changes, random);
            changeSets.add(changes.build());
        }
    }

    /** A first copy reads all data, so a node keeps its copies through a reboot. */
    private boolean keepsCopies(Node node, VolumeGroup group, Destinations destinations) {
        return node.getStatus().getState() == NodeState.NODE_READY
                ? destinations.obstacle(group, List.of(), node).isEmpty()
                        && VolumeRecords.missingOn(state, node.getId()).isEmpty()
                : Timestamps.instant(node.getStatus().getSince())
                        .plus(STANDBY_AWAITED)
                        .isAfter(now);
    }

    /**
     * Ends a copy that nothing asks for. It may be all that is left of a volume: then it is set aside, or stays while the
     * home is lost. A home that has died takes a while to count as down.
     */
    private void dropStandby(Volume volume) {
        boolean deleted = volume.getStandby().getReplaced() || !VolumeRecords.hasHome(volume);
        boolean unwanted = !volume.getPolicy().hasStandby()
                && state.node(volume.getHome())
                        .filter(home -> home.getStatus().getState() == NodeState.NODE_READY)
                        .isPresent()
                && VolumeState.of(state, volume) instanceof VolumeState.Available
                && volume.getStandby().hasUnwantedSince()
                && reached(Timestamps.instant(volume.getStandby().getUnwantedSince())
                        .plus(STANDBY_AWAITED));
        if ((deleted || unwanted)
                && !volume.hasDivergence()
                && active.stream()
                        .filter(StorageOperations::switches)
                        .flatMap(Operations::volumeIds)
                        .noneMatch(volume.getId()::equals)) {
            var changes = new ChangeSetBuilder(now, origin);
            var next = volume.toBuilder();
            if (deleted) {
                var kept = CopyList.existing(state, volume.getName(), volume.getStandby())
                        .orElse(volume.getStandby());
                CopyList.setAside(state, kept.toBuilder().setReplaced(true).build(), now, random)
                        .ifPresent(copy -> CopyList.setOld(
                                next.setStandby(copy), Stream.concat(Stream.of(copy), CopyList.old(volume).stream())));
            }
            Operations.retireStandby(state, next, deleted, changes, random);
            changeSets.add(changes.update(next.build()).build());
        }
    }

    /** On the node of the newest backup, which is known to have restic and to reach the target. */
    private void prune(BackupTarget target) {
        var saved = state.volumeIndex().explicit().values().stream()
                .filter(volume -> volume.getBackupsCount() > 0)
                .toList();
        var at = target.hasPruneFailure()
                ? Timestamps.instant(target.getPruneFailure().getAt()).plus(PRUNE_RETRY)
                : Timestamps.instant(target.hasPrunedAt() ? target.getPrunedAt() : target.getSetAt())
                        .plus(PRUNE_PAUSE);
        if (saved.isEmpty()
                || active.stream().anyMatch(one -> one.getType() == StorageOperation.Type.PRUNE)
                || !reached(at)) {
            return;
        }
        saved.stream()
                .filter(volume -> Operations.obstacle(state, volume.getHome()).isEmpty())
                .max(Comparator.comparing(volume ->
                        Timestamps.instant(volume.getBackupsList().getLast().getAt())))
                .ifPresent(newest -> begin(
                        Operations.of(StorageOperation.Type.PRUNE, Retention.forPruning(state, saved, now), random, now)
                                .setTo(newest.getHome())
                                .setCheck(!Timestamps.instant(target.getCheckedAt())
                                        .plus(CHECK_PAUSE)
                                        .isAfter(now)),
                        List.of()));
    }
}

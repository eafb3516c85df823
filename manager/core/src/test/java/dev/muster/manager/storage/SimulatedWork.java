package dev.muster.manager.storage;

import dev.muster.api.DataVersion;
import dev.muster.api.ReceiveWork;
import dev.muster.api.StorageReport;
import dev.muster.api.StorageWork;
import dev.muster.api.Timestamps;
import dev.muster.api.VolumeBackup;
import dev.muster.api.WorkVolume;
import dev.muster.api.volume.DataCheck;
import dev.muster.manager.storage.SimulatedDisk.Copy;
import dev.muster.manager.storage.SimulatedDisk.Place;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** One work on a simulated disk, with the checks of the worker's {@code Sender}, {@code Receiver} and {@code Installer}. */
final class SimulatedWork {
    private final SimulatedDisks disks;
    private final SimulatedHost host;
    private final Map<Place, Copy> copies;
    private final StorageWork work;
    private final Instant now;
    private final StorageReport.Builder report = StorageReport.newBuilder();

    private static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;

        Failure(String message) {
            super(message);
        }
    }

    SimulatedWork(SimulatedDisks disks, SimulatedHost host, StorageWork work, Instant now) {
        this.disks = disks;
        this.host = host;
        this.copies = host.disk.copies;
        this.work = work;
        this.now = now;
    }

    /** Empty if the node keeps trying. */
    Optional<StorageReport> run() {
        if (work.getReceive().getMode() == ReceiveWork.Mode.STANDBY
                && disks.host(work.getReceive().getPeerId())
                        .filter(SimulatedHost::isLate)
                        .isPresent()) {
            return Optional.empty();
        }
        var volumes = work.getVolumesList();
        try {
            require(!disks.targetAway || !(work.hasBackup() || work.hasFetch()), "the target is away");
            switch (work.getKindCase()) {
                case PREPARE ->
                    work.getPrepare()
                            .getContainersMap()
                            .values()
                            .forEach(spec -> require(disks.pull(host.node, spec.getImage()), "the registry is away"));
                case BACKUP -> volumes.forEach(this::backUp);
                case FETCH -> volumes.forEach(this::fetch);
                case RECEIVE -> receive();
                case INSTALL -> install();
                case RETIRE -> volumes.forEach(this::retire);
                case ADOPT ->
                    volumes.forEach(one ->
                            report.putVersions(one.getName(), advance(host, one).version()));
                case SEND, PRUNE, STANDBY, KIND_NOT_SET -> {}
            }
        } catch (Failure failure) {
            if (work.hasRetire()) {
                return Optional.empty();
            }
            report.setError(String.valueOf(failure.getMessage()));
        }
        return Optional.of(report.setWorkId(work.getId()).build());
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new Failure(otherwise);
        }
    }

    private static void requireWritable(SimulatedHost host) {
        require(!host.disk.readOnly, "Read-only file system");
    }

    private static Copy read(SimulatedHost from, Place place, DataVersion expected) {
        var copy = from.disk.copies.get(place);
        if (copy == null || DataCheck.of(expected, copy.version()) != DataCheck.OK) {
            throw new Failure(from.node + " lacks the expected data in " + place);
        }
        return copy;
    }

    private static Copy read(SimulatedHost from, WorkVolume volume) {
        return read(from, Place.of(volume.getName()), volume.getExpected());
    }

    private static Copy advance(SimulatedHost home, WorkVolume volume) {
        var copy = read(home, volume);
        requireWritable(home);
        if (volume.getGeneration() != 0) {
            copy = copy.at(Math.max(copy.generation() + 1, volume.getGeneration()));
            home.disk.copies.put(Place.of(volume.getName()), copy);
        }
        return copy;
    }

    /** The clone needs a disk that takes writes. */
    private void backUp(WorkVolume volume) {
        var copy = advance(host, volume);
        disks.backups
                .descendingMap()
                .forEach((at, earlier) -> report.putEarlierBuilderIfAbsent(volume.getSeries())
                        .addBackups(backup(at).setVersion(earlier.version())));
        disks.backups.put(now, copy);
        disks.unlisted.add(now);
        report.putVersions(volume.getName(), copy.version());
        reportBackup(volume, now);
    }

    private void fetch(WorkVolume volume) {
        requireWritable(host);
        var backups = new TreeMap<>(disks.backups);
        backups.keySet().removeIf(at -> volume.getReplacedList().contains(at.toString()));
        var newest = backups.floorEntry(
                work.getFetch().hasNotAfter()
                        ? Timestamps.instant(work.getFetch().getNotAfter())
                        : now);
        if (newest == null || !volume.getSeries().equals(SimulatedDisks.VOLUME)) {
            throw new Failure("there is no backup");
        }
        copies.put(source(volume), newest.getValue().at(0));
        reportBackup(volume, newest.getKey());
    }

    private void reportBackup(WorkVolume volume, Instant at) {
        report.putBackups(volume.getSeries(), backup(at).build());
    }

    private static VolumeBackup.Builder backup(Instant at) {
        return VolumeBackup.newBuilder().setSnapshot(at.toString()).setAt(Timestamps.of(at));
    }

    private void receive() {
        requireWritable(host);
        var mode = work.getReceive().getMode();
        for (var volume : open()) {
            var peer = disks.host(work.getReceive().getPeerId())
                    .filter(SimulatedHost::isUp)
                    .orElseThrow(() -> new Failure("the sender is away"));
            var found = read(peer, volume);
            if (mode == ReceiveWork.Mode.STANDBY) {
                var clone = advance(peer, volume);
                peer.report();
                keepUncovered(volume.getName(), found.version());
                disks.destroyed(copies.put(Place.standby(volume.getName(), volume.getDirectory()), clone));
                report.putVersions(volume.getName(), clone.version());
            } else {
                require(
                        !copies.containsKey(Place.of(volume.getName())),
                        host.node + " has its own volume " + volume.getName());
                copies.put(source(volume), found);
            }
        }
        if (mode == ReceiveWork.Mode.LAST) {
            install();
        }
    }

    private List<WorkVolume> open() {
        return work.getVolumesList().stream()
                .filter(one -> !isInstalled(one, work.getOperationId()))
                .toList();
    }

    private void install() {
        requireWritable(host);
        for (var volume : open()) {
            read(
                    host,
                    source(volume),
                    work.getInstall().getStandby() ? volume.getExpected() : DataVersion.getDefaultInstance());
            require(!isNewerThanOrder(volume), host.node + " has newer data than the managers know of");
            require(!host.uses(volume.getName()), "the volume is in use");
        }
        for (var volume : open()) {
            var copy = Objects.requireNonNull(copies.remove(source(volume)));
            setAside(Place.of(volume.getName()), "");
            copies.put(
                    Place.of(volume.getName()),
                    new Copy(copy.id(), volume.getGeneration(), copy.writes(), work.getOperationId()));
            disks.installed(work.getOperationId());
        }
        work.getVolumesList()
                .forEach(one -> report.putVersions(
                        one.getName(), host.disk.look(one.getName()).getVersion()));
    }

    /** What the operation installs. */
    private Place source(WorkVolume volume) {
        if (!work.getInstall().getStandby()) {
            return new Place(volume.getName(), Place.INCOMING);
        }
        return volume.getAside().isEmpty()
                ? Place.standby(volume.getName(), volume.getDirectory())
                : new Place(volume.getName(), Place.ASIDE + volume.getAside());
    }

    private boolean isInstalled(WorkVolume volume, String operation) {
        var copy = copies.get(Place.of(volume.getName()));
        return copy != null && copy.installedBy().equals(operation);
    }

    private boolean isNewerThanOrder(WorkVolume volume) {
        return volume.getGeneration() != 0
                && host.disk.look(volume.getName()).getVersion().getGeneration() > volume.getGeneration();
    }

    private void retire(WorkVolume volume) {
        var order = work.getRetire();
        var name = volume.getName();
        if (order.getStandby()) {
            requireWritable(host);
            if (order.getSetAside()) {
                setAside(Place.standby(name, volume.getDirectory()), volume.getAside());
            }
            if (!volume.getExpected().getId().isEmpty()) {
                keepUncovered(
                        name,
                        volume.getExpected().toBuilder()
                                .setGeneration(volume.getGeneration())
                                .build());
            }
            disks.destroyed(copies.remove(Place.standby(name, 0)));
            disks.destroyed(copies.remove(Place.standby(name, 1)));
        } else if (!isNewerThanOrder(volume)
                && (order.getInstalledBy().isEmpty() || isInstalled(volume, order.getInstalledBy()))) {
            require(!host.uses(name), "the volume is in use");
            setAside(Place.of(name), volume.getAside());
        }
    }

    private void keepUncovered(String name, DataVersion version) {
        for (var place : List.of(Place.standby(name, 0), Place.standby(name, 1))) {
            var copy = copies.get(place);
            if (copy != null && DataCheck.of(copy.version(), version) != DataCheck.OK) {
                setAside(place, "");
            }
        }
    }

    private void setAside(Place place, String chosen) {
        if (copies.containsKey(place)) {
            requireWritable(host);
            var to = new Place(place.volume(), Place.ASIDE + chosen);
            for (int number = 0; to.directory().equals(Place.ASIDE) || copies.containsKey(to); number++) {
                to = new Place(place.volume(), Place.ASIDE + now.getEpochSecond() + "-" + number);
            }
            copies.put(to, copies.remove(place));
        }
    }
}

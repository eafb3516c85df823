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
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One work on a simulated disk, with the checks of the worker's {@code Sender}, {@code Receiver} and {@code Installer}. */
public final class SimulatedWork {
    private final Site site;
    private final SimulatedDisk disk;
    private final Map<Place, Copy> copies;
    private final StorageWork work;
    private final Instant now;
    private final StorageReport.Builder report = StorageReport.newBuilder();

    /** The node that does the work, what it can reach, and the rules that watch what happens to the data. */
    public interface Site {
        String nodeId();

        SimulatedDisk disk();

        /** Empty if that node cannot be reached. */
        Optional<? extends Site> peer(String nodeId);

        /** Whether a container has the volume mounted. */
        default boolean uses(String volume) {
            return false;
        }

        /** Whether the node has the image, or gets it. */
        default boolean pull(String image) {
            return true;
        }

        /** The backups by their time; empty if the target is away. */
        default Optional<NavigableMap<Instant, Copy>> target() {
            return Optional.empty();
        }

        default void backedUp(Instant at) {}

        /** Another node is about to keep this copy of one of its volumes. */
        default void cloned(Copy copy) {}

        default void installed(StorageWork work, Copy copy) {}

        /** A standby copy has been overwritten or deleted. */
        default void destroyed(Copy copy) {}
    }

    private static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;

        Failure(String message) {
            super(message);
        }
    }

    public SimulatedWork(Site site, StorageWork work, Instant now) {
        this.site = site;
        this.disk = site.disk();
        this.copies = disk.copies;
        this.work = work;
        this.now = now;
    }

    /** Empty if the node keeps trying. */
    public Optional<StorageReport> run() {
        var volumes = work.getVolumesList();
        try {
            switch (work.getKindCase()) {
                case PREPARE ->
                    work.getPrepare()
                            .getContainersMap()
                            .values()
                            .forEach(spec -> require(site.pull(spec.getImage()), "the registry is away"));
                case BACKUP -> volumes.forEach(this::backUp);
                case FETCH -> volumes.forEach(this::fetch);
                case RECEIVE -> receive();
                case INSTALL -> install();
                case RETIRE -> volumes.forEach(this::retire);
                case ADOPT ->
                    volumes.forEach(one ->
                            report.putVersions(one.getName(), advance(site, one).version()));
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

    private static void requireWritable(Site site) {
        require(!site.disk().readOnly, "Read-only file system");
    }

    private static Copy read(Site from, Place place, DataVersion expected) {
        var copy = from.disk().copies.get(place);
        if (copy == null || DataCheck.of(expected, copy.version()) != DataCheck.OK) {
            throw new Failure(from.nodeId() + " lacks the expected data in " + place);
        }
        return copy;
    }

    private static Copy read(Site from, WorkVolume volume) {
        return read(from, Place.of(volume.getName()), volume.getExpected());
    }

    private static Copy advance(Site home, WorkVolume volume) {
        var copy = read(home, volume);
        requireWritable(home);
        if (volume.getGeneration() != 0) {
            copy = copy.at(Math.max(copy.generation() + 1, volume.getGeneration()));
            home.disk().copies.put(Place.of(volume.getName()), copy);
        }
        return copy;
    }

    private NavigableMap<Instant, Copy> target() {
        return site.target().orElseThrow(() -> new Failure("the target is away"));
    }

    /** The clone needs a disk that takes writes. */
    private void backUp(WorkVolume volume) {
        var target = target();
        var copy = advance(site, volume);
        target.descendingMap()
                .forEach((at, earlier) -> report.putEarlierBuilderIfAbsent(volume.getSeries())
                        .addBackups(backup(at).setVersion(earlier.version())));
        target.put(now, copy);
        site.backedUp(now);
        report.putVersions(volume.getName(), copy.version());
        reportBackup(volume, now);
    }

    private void fetch(WorkVolume volume) {
        var backups = new TreeMap<>(target());
        requireWritable(site);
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
        requireWritable(site);
        var mode = work.getReceive().getMode();
        for (var volume : open()) {
            var peer = site.peer(work.getReceive().getPeerId()).orElseThrow(() -> new Failure("the sender is away"));
            var found = read(peer, volume);
            if (mode == ReceiveWork.Mode.STANDBY) {
                var clone = advance(peer, volume);
                peer.cloned(clone);
                keepUncovered(volume.getName(), found.version());
                destroyed(copies.put(Place.standby(volume.getName(), volume.getDirectory()), clone));
                report.putVersions(volume.getName(), clone.version());
            } else {
                require(
                        !copies.containsKey(Place.of(volume.getName())),
                        site.nodeId() + " has its own volume " + volume.getName());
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
        requireWritable(site);
        for (var volume : open()) {
            read(
                    site,
                    source(volume),
                    work.getInstall().getStandby() ? volume.getExpected() : DataVersion.getDefaultInstance());
            require(!isNewerThanOrder(volume), site.nodeId() + " has newer data than the managers know of");
            require(!site.uses(volume.getName()), "the volume is in use");
        }
        for (var volume : open()) {
            var copy = Objects.requireNonNull(copies.remove(source(volume)));
            setAside(Place.of(volume.getName()), "");
            copies.put(
                    Place.of(volume.getName()),
                    new Copy(copy.id(), volume.getGeneration(), copy.writes(), work.getOperationId()));
            site.installed(work, copy);
        }
        work.getVolumesList()
                .forEach(one -> report.putVersions(
                        one.getName(), disk.look(one.getName()).getVersion()));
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
                && disk.look(volume.getName()).getVersion().getGeneration() > volume.getGeneration();
    }

    private void retire(WorkVolume volume) {
        var order = work.getRetire();
        var name = volume.getName();
        if (order.getStandby()) {
            requireWritable(site);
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
            destroyed(copies.remove(Place.standby(name, 0)));
            destroyed(copies.remove(Place.standby(name, 1)));
        } else if (!isNewerThanOrder(volume)
                && (order.getInstalledBy().isEmpty() || isInstalled(volume, order.getInstalledBy()))) {
            require(!site.uses(name), "the volume is in use");
            setAside(Place.of(name), volume.getAside());
        }
    }

    private void destroyed(@Nullable Copy copy) {
        if (copy != null) {
            site.destroyed(copy);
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
            requireWritable(site);
            var to = new Place(place.volume(), Place.ASIDE + chosen);
            for (int number = 0; to.directory().equals(Place.ASIDE) || copies.containsKey(to); number++) {
                to = new Place(place.volume(), Place.ASIDE + now.getEpochSecond() + "-" + number);
            }
            copies.put(to, copies.remove(place));
        }
    }
}

package dev.muster.manager.storage;

import dev.muster.api.DataVersion;
import dev.muster.api.ReportedVolume;
import dev.muster.api.VolumeReport;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The volumes of one disk, and their copies. */
public final class SimulatedDisk {
    /** @param directory empty for the volume itself */
    record Place(String volume, String directory) {
        static final String STANDBY = "standby/";
        static final String ASIDE = "aside/";
        static final String INCOMING = "incoming";

        static Place of(String volume) {
            return new Place(volume, "");
        }

        static Place standby(String volume, int directory) {
            return new Place(volume, STANDBY + directory);
        }

        @Override
        public String toString() {
            return (volume + " " + directory).strip();
        }
    }

    /** The data of a volume: the numbers of its writes, which are never changed. */
    public record Copy(String id, long generation, BitSet writes, String installedBy) {
        Copy with(int write) {
            var more = (BitSet) writes.clone();
            more.set(write);
            return new Copy(id, generation, more, installedBy);
        }

        public DataVersion version() {
            return DataVersion.newBuilder().setId(id).setGeneration(generation).build();
        }

        Copy at(long next) {
            return new Copy(id, next, writes, installedBy);
        }

        @Override
        public String toString() {
            return id + "/" + generation + " up to write " + (writes.length() - 1);
        }
    }

    final Map<Place, Copy> copies = new LinkedHashMap<>();
    final List<VolumeReport.Tombstone> tombstones = new ArrayList<>();
    boolean readOnly;

    /** Makes the volume with this id, unless it is there. */
    public void mount(String name, String id) {
        copies.putIfAbsent(Place.of(name), new Copy(id, 0, new BitSet(), ""));
    }

    /** Every volume of which it has a copy, by name. */
    public List<ReportedVolume> list() {
        return copies.keySet().stream()
                .map(Place::volume)
                .distinct()
                .sorted()
                .map(this::look)
                .toList();
    }

    ReportedVolume look(String name) {
        var found = ReportedVolume.newBuilder().setName(name);
        copies.forEach((place, copy) -> {
            var directory = place.directory();
            if (place.equals(Place.of(name))) {
                found.setContent(ReportedVolume.Content.FILLED).setVersion(copy.version());
            } else if (place.volume().equals(name) && directory.startsWith(Place.STANDBY)) {
                found.putStandby(Integer.parseInt(directory.substring(Place.STANDBY.length())), copy.version());
            } else if (place.volume().equals(name) && directory.startsWith(Place.ASIDE)) {
                found.putAside(directory.substring(Place.ASIDE.length()), copy.version());
            }
        });
        return found.build();
    }

    /** As {@code volume rm} does. */
    void remove(String name) {
        var copy = copies.remove(Place.of(name));
        if (copy != null) {
            tombstones.add(VolumeReport.Tombstone.newBuilder()
                    .setName(name)
                    .setVersion(copy.version())
                    .build());
        }
    }

    SimulatedDisk snapshot() {
        var snapshot = new SimulatedDisk();
        snapshot.copies.putAll(copies);
        snapshot.tombstones.addAll(tombstones);
        return snapshot;
    }
}

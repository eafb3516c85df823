package dev.muster.manager.service.placement;

import dev.muster.api.GenericResource;
import dev.muster.api.Node;
import dev.muster.api.NodeDescription;
import dev.muster.api.Resources;
import dev.muster.api.container.DeviceNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A node's resources minus its tasks' reservations. Mutable, one thread. */
public final class FreeResources {
    private final NodeDescription node;
    private long nanoCpus;
    private long memoryBytes;
    private final GenericPool generic;

    private FreeResources(NodeDescription node, long nanoCpus, long memoryBytes, GenericPool generic) {
        this.node = node;
        this.nanoCpus = nanoCpus;
        this.memoryBytes = memoryBytes;
        this.generic = generic;
    }

    /** All that the node has. */
    public static FreeResources of(Node node) {
        var total = node.getDescription().getResources();
        return new FreeResources(
                node.getDescription(),
                total.getNanoCpus(),
                total.getMemoryBytes(),
                new GenericPool(total.getGenericList()));
    }

    /** Takes out cpus and memory that are reserved already. May go below zero: a node can shrink. */
    public void take(long reservedNanoCpus, long reservedMemoryBytes) {
        nanoCpus -= reservedNanoCpus;
        memoryBytes -= reservedMemoryBytes;
    }

    /** Takes out generic resources that a task holds. */
    public void takeGeneric(List<GenericResource> held) {
        generic.take(held.stream().flatMap(this::possible).toList());
    }

    /** If the CDI file has only indexes and the task holds a UUID, or the reverse, the held device may be any of its kind. */
    private Stream<GenericResource> possible(GenericResource held) {
        var sort = DeviceNames.name(held).map(FreeResources::sortOf);
        boolean renamed = sort.isPresent()
                && node.getDevicesList().stream()
                        .flatMap(device -> device.getNamesList().stream())
                        .map(FreeResources::sortOf)
                        .noneMatch(sort.get()::equals);
        return renamed
                ? node.getResources().getGenericList().stream()
                        .filter(device -> device.getKind().equals(held.getKind()))
                : Stream.of(current(held));
    }

    /** The kind, and whether the name is an index. */
    private static String sortOf(String name) {
        return DeviceNames.kind(name) + " " + DeviceNames.id(name).matches("[0-9:]+|all");
    }

    /** A new CDI file may give a device that is in use another first name. */
    private GenericResource current(GenericResource held) {
        return DeviceNames.name(held)
                .flatMap(name -> node.getDevicesList().stream()
                        .filter(device -> device.getNamesList().contains(name))
                        .findFirst())
                .map(device -> DeviceNames.resource(device.getNames(0)))
                .orElse(held);
    }

    /** Whether the reservation fits. A resource that it does not reserve is ignored, however little is left of it. */
    public boolean covers(Resources reserved) {
        return (reserved.getNanoCpus() <= 0 || reserved.getNanoCpus() <= nanoCpus)
                && (reserved.getMemoryBytes() <= 0 || reserved.getMemoryBytes() <= memoryBytes)
                && generic.covers(reserved.getGenericList());
    }

    /** Reserves, and returns the generic resources that the task gets; empty, and nothing taken, if it does not fit. */
    public Optional<List<GenericResource>> claim(Resources reserved) {
        if (!covers(reserved)) {
            return Optional.empty();
        }
        take(reserved.getNanoCpus(), reserved.getMemoryBytes());
        return generic.claim(reserved.getGenericList());
    }

    /**
     * The resources that would be free without a task that has this reservation and holds these generic resources. This
     * object is not changed.
     */
    public FreeResources without(Resources reserved, List<GenericResource> held) {
        var all = new FreeResources(
                node, nanoCpus + reserved.getNanoCpus(), memoryBytes + reserved.getMemoryBytes(), generic.copy());
        var there = node.getResources().getGenericList();
        // A device that the node has lost goes to nobody.
        all.generic.add(held.stream()
                .map(this::current)
                .filter(resource -> !resource.hasNamed() || there.contains(resource))
                .toList());
        return all;
    }

    /** What is left beside these reservations, which need not all fit. This object is not changed. */
    public FreeResources beside(List<Resources> reservations) {
        var left = new FreeResources(node, nanoCpus, memoryBytes, generic.copy());
        var wanted = new ArrayList<GenericResource>();
        for (var reserved : reservations) {
            left.take(reserved.getNanoCpus(), reserved.getMemoryBytes());
            wanted.addAll(reserved.getGenericList());
        }
        if (left.generic.claim(wanted).isEmpty()) {
            for (var part : wanted) {
                long there = Math.min(part.getDiscrete(), left.generic(part.getKind()));
                var _ = left.generic.claim(List.of(
                        part.hasNamed()
                                ? part
                                : part.toBuilder()
                                        .setDiscrete(Math.max(0, there))
                                        .build()));
            }
        }
        return left;
    }

    /**
     * Keeps only what is free in both. If one task starts when another has ended, only the greater of their
     * reservations counts.
     */
    public void keepCommon(FreeResources other) {
        nanoCpus = Math.min(nanoCpus, other.nanoCpus);
        memoryBytes = Math.min(memoryBytes, other.memoryBytes);
        generic.keepCommon(other.generic);
    }

    public long nanoCpus() {
        return nanoCpus;
    }

    public long memoryBytes() {
        return memoryBytes;
    }

    /** How many of a generic kind are free. */
    public long generic(String kind) {
        return generic.available(kind);
    }
}

package dev.muster.worker;

import dev.muster.api.NodeContents;
import dev.muster.api.NodeItem;
import dev.muster.api.Timestamps;
import dev.muster.api.image.ImageReference;
import dev.muster.api.node.NodeItems;
import dev.muster.api.text.LetterCase;
import dev.muster.host.StateLock;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.TaskContainer;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.local.UserImage;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.volume.VolumeFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tells managers what is on this node's disk. Measuring visits every file of the volumes, so one caller measures at a
 * time, and the others get that result. Thread-safe.
 */
final class ContentsReport {
    private static final Duration MAX_AGE = Duration.ofSeconds(30);

    /** For each of containers, images and volumes. It keeps the answer below the size limit of a message. */
    private static final int MAX_ITEMS = 1000;

    private static final int MAX_USERS = 5;
    private static final int MAX_PORTS = 20;

    private final Containers containers;
    private final Supplier<DiskUse> meter;
    private final Supplier<Set<String>> imagesInUse;
    private final Path disk;
    private final StateLock lock = new StateLock();

    /** Guarded by the lock. */
    private Optional<Measured> last = Optional.empty();

    private record Measured(NodeContents contents, long atNanos) {}

    /** @param imagesInUse names, with digest, of the images that containers and tasks need */
    ContentsReport(Containers containers, Supplier<DiskUse> meter, Supplier<Set<String>> imagesInUse, Path disk) {
        this.containers = containers;
        this.meter = meter;
        this.imagesInUse = imagesInUse;
        this.disk = disk;
    }

    NodeContents read(boolean fresh) {
        try (var _ = lock.hold()) {
            var recent = last.filter(known -> !fresh && nanos() - known.atNanos() < MAX_AGE.toNanos())
                    .filter(known -> volumesExist(known.contents()));
            last = recent.or(() -> Optional.of(new Measured(measure(), nanos())));
            return last.orElseThrow().contents();
        } catch (RuntimeFailure | ImageFailure | VolumeFailure e) {
            throw new RpcFailure(RpcCode.UNAVAILABLE, "the node cannot measure its disk: " + e.getMessage());
        }
    }

    /** Call when something was removed. */
    void forget() {
        lock.update(() -> last = Optional.empty());
    }

    /** A user who has just removed a volume must not see it again. */
    private boolean volumesExist(NodeContents contents) {
        return contents.getItemsList().stream()
                .filter(NodeItems::isVolume)
                .allMatch(item ->
                        containers.node().volumes().inspect(item.getId()).isPresent());
    }

    private long nanos() {
        return containers.node().nanoClock().getAsLong();
    }

    private NodeContents measure() {
        DiskUse use = meter.get();
        List<TaskContainer> all = containers.all();
        // Volumes know their users by the id of a task, or of a stand-alone container.
        Map<String, String> names = new HashMap<>();
        for (var container : all) {
            names.put(container.id(), container.name());
            names.put(container.task().getId(), container.name());
        }
        Map<String, Long> written = new HashMap<>();
        use.containers().forEach(one -> written.put(one.summary().id(), one.bytes()));
        var contents = NodeContents.newBuilder()
                .setMeasuredAt(Timestamps.of(containers.node().clock().instant()))
                .setFreeBytes(disk.toFile().getUsableSpace());
        contents.setContainers(add(
                contents, all.stream().map(one -> container(one, written.getOrDefault(one.id(), 0L)))));
        addImages(contents, use, names);
        var users = containers.volumeUsers();
        contents.setVolumes(add(
                contents,
                use.volumes().stream()
                        .map(one -> used(
                                volume(one), users.getOrDefault(one.volume().name(), Set.of()), names))));
        return contents.build();
    }

    private static NodeContents.Total.Builder add(NodeContents.Builder contents, Stream<NodeItem.Builder> items) {
        var sorted = items.sorted(Comparator.comparingLong(NodeItem.Builder::getBytes)
                        .reversed()
                        .thenComparing(NodeItem.Builder::getName))
                .toList();
        sorted.stream().limit(MAX_ITEMS).forEach(contents::addItems);
        return NodeContents.Total.newBuilder()
                .setCount(sorted.size())
                .setBytes(sorted.stream().mapToLong(NodeItem.Builder::getBytes).sum());
    }

    private static NodeItem.Builder container(TaskContainer container, long bytes) {
        boolean exited = container.state() == TaskContainer.State.EXITED;
        return NodeItem.newBuilder()
                .setId(container.id())
                .setName(container.name())
                .setCreatedAt(Timestamps.of(container.createdAt()))
                .setBytes(bytes)
                .setInUse(!CleanUp.mayRemove(container))
                .setImage(ImageReference.familiar(container.spec().getImage()))
                .setState(
                        LetterCase.lower(container.state().name()) + (exited ? " (" + container.exitCode() + ")" : ""))
                .addAllPorts(container.status().getHostPortsList().stream()
                        .limit(container.runs() ? MAX_PORTS : 0)
                        .toList())
                .setTaskId(
                        container.standalone().isPresent()
                                ? ""
                                : container.task().getId());
    }

    private void addImages(NodeContents.Builder contents, DiskUse use, Map<String, String> names) {
        Set<String> needed = imagesInUse.get();
        Map<UserImage.Layer, Integer> positions = new HashMap<>();
        Stream.Builder<NodeItem.Builder> items = Stream.builder();
        for (var each : use.images()) {
            UserImage image = each.image();
            String end = "@" + image.digest();
            var users = use.containers().stream()
                    .filter(container -> container.summary().imageName().endsWith(end))
                    .map(container -> container.summary().id())
                    .toList();
            var item = used(image(image), users, names).setInUse(needed.stream().anyMatch(name -> name.endsWith(end)));
            for (var layer : image.layers()) {
                if (positions.putIfAbsent(layer, positions.size()) == null) {
                    contents.addLayersBuilder().setBytes(layer.bytes());
                }
                int position = positions.getOrDefault(layer, 0);
                contents.getLayersBuilder(position)
                        .setImages(contents.getLayers(position).getImages() + 1);
                item.addLayers(position);
            }
            items.add(item);
        }
        contents.setImages(add(contents, items.build()).setBytes(use.layersBytes()));
    }

    private static NodeItem.Builder image(UserImage image) {
        String shortId = image.digest().replaceFirst("^.*:(.{12}).*$", "$1");
        String name = image.tags().stream()
                .findFirst()
                .or(() -> image.digests().stream().findFirst())
                .map(full -> ImageReference.familiar(full).replaceFirst("@.*", "@" + shortId))
                .orElse(shortId);
        return NodeItem.newBuilder()
                .setKind(NodeItem.Kind.IMAGE)
                .setId(image.digest())
                .setName(name)
                .addAllTags(image.tags())
                .setBytes(image.bytes());
    }

    private static NodeItem.Builder volume(DiskUse.VolumeUse use) {
        var item = NodeItem.newBuilder()
                .setKind(use.volume().unnamed() ? NodeItem.Kind.ANONYMOUS_VOLUME : NodeItem.Kind.NAMED_VOLUME)
                .setId(use.volume().name())
                .setName(use.volume().name())
                .setCreatedAt(Timestamps.of(use.volume().createdAt()));
        return use.bytes() < 0 ? item : item.setBytes(use.bytes());
    }

    private static NodeItem.Builder used(NodeItem.Builder item, Collection<String> ids, Map<String, String> names) {
        return item.setInUse(!ids.isEmpty())
                .addAllUsers(ids.stream()
                        .map(id -> names.getOrDefault(id, id))
                        .sorted()
                        .limit(MAX_USERS)
                        .toList())
                .setMoreUsers(Math.max(0, ids.size() - MAX_USERS));
    }
}

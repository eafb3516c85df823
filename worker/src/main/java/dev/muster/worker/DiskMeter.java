package dev.muster.worker;

import dev.muster.worker.container.Containers;
import dev.muster.worker.image.local.UserImage;
import dev.muster.worker.image.local.UserImages;
import dev.muster.worker.runtime.ContainerSummary;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.containerd.ContainerdClient;
import dev.muster.worker.runtime.containerd.SnapshotSizes;
import dev.muster.worker.volume.NodeVolumes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Measures the disk usage of images, containers and volumes. Images that are being removed are left out. */
record DiskMeter(ContainerdClient client, UserImages images, Containers here, NodeVolumes volumes) {

    /** Throws {@link RuntimeFailure} if containerd does not answer. */
    DiskUse measure() {
        var sizes = new SnapshotSizes(client);
        var containers = here.onDisk();
        var volumeUsers = volumes.users();
        var found = images.list();
        Map<UserImage.Layer, Long> users = found.stream()
                .flatMap(image -> image.layers().stream())
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        return new DiskUse(
                users.keySet().stream().mapToLong(UserImage.Layer::bytes).sum(),
                found.stream().map(image -> use(image, users, containers)).toList(),
                containers.stream()
                        .map(container -> new DiskUse.Container(container, written(container, sizes)))
                        .toList(),
                volumes.list().stream()
                        .map(volume -> new DiskUse.VolumeUse(
                                volume,
                                NodeVolumes.size(volume),
                                volumeUsers
                                        .getOrDefault(volume.name(), Set.of())
                                        .size()))
                        .toList());
    }

    private static DiskUse.Image use(
            UserImage image, Map<UserImage.Layer, Long> users, List<ContainerSummary> containers) {
        return new DiskUse.Image(
                image,
                image.layers().stream()
                        .filter(layer -> users.getOrDefault(layer, 0L) > 1)
                        .mapToLong(UserImage.Layer::bytes)
                        .sum(),
                (int) containers.stream()
                        .filter(container -> container.imageName().endsWith("@" + image.digest()))
                        .count());
    }

    private static long written(ContainerSummary container, SnapshotSizes sizes) {
        return RuntimeFailure.unlessGone(() -> sizes.bytes(container.id())).orElse(0L);
    }
}

package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.FoundMount;
import dev.muster.api.ImageUse;
import dev.muster.api.Mount;
import dev.muster.api.volume.ImageVariables;
import dev.muster.api.volume.NestedMounts;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.worker.runtime.ImageConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says how a container uses the VOLUMEs of its image, which managers never read. Pure. */
final class ImageUses {
    /** They are part of the task's status. */
    private static final int MAX_ITEMS = 64;

    private static final int MAX_LENGTH = 256;

    private ImageUses() {}

    /** Empty if it has no data, or its image declares none. The spec must have all its mounts. */
    static Optional<ImageUse> of(ContainerSpec spec, ImageConfig image, List<FoundMount> found) {
        var database = ImageCommand.database(spec, image);
        // Some database images only have their data as the working directory.
        var volumes = image.volumes().isEmpty()
                        && database.isPresent()
                        && image.workingDir().length() > 1
                ? Set.of(image.workingDir())
                : image.volumes();
        if (volumes.isEmpty() || spec.getMountsList().stream().noneMatch(ServiceMounts::holdsData)) {
            return Optional.empty();
        }
        var use = ImageUse.newBuilder()
                .setDatabase(database.orElse(""))
                .addAllVariables(bounded(image.env().stream()
                        .filter(entry -> isIn(volumes, entry.substring(entry.indexOf('=') + 1)))));
        var chosen = new ArrayList<>(ImageVariables.of(use.build(), spec).values());
        chosen.addAll(inArguments(spec, image, found));
        if (!spec.getDir().isEmpty() && isIn(volumes, image.workingDir())) {
            chosen.add(spec.getDir());
        }
        var others = volumes.stream()
                .filter(volume -> chosen.stream().noneMatch(path -> NestedMounts.contains(volume, path)));
        return Optional.of(
                use.addAllPaths(bounded(Stream.concat(chosen.stream(), others))).build());
    }

    /** The volumes and host directories that the command names, as in {@code --dir /rows}. */
    private static List<String> inArguments(ContainerSpec spec, ImageConfig image, List<FoundMount> found) {
        var arguments = ImageCommand.words(spec, image).stream()
                .map(word -> word.substring(word.indexOf('=') + 1))
                .collect(Collectors.toSet());
        return spec.getMountsList().stream()
                .filter(mount -> mount.getType() == Mount.Type.VOLUME
                        || FoundMounts.at(found, mount).isPresent())
                .map(Mount::getTarget)
                .filter(arguments::contains)
                .toList();
    }

    private static boolean isIn(Set<String> volumes, String path) {
        return path.startsWith("/")
                && !path.contains(":")
                && volumes.stream().anyMatch(volume -> NestedMounts.contains(volume, path));
    }

    private static List<String> bounded(Stream<String> texts) {
        return texts.filter(text -> text.length() <= MAX_LENGTH)
                .distinct()
                .sorted()
                .limit(MAX_ITEMS)
                .toList();
    }
}

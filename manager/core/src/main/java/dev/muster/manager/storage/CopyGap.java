package dev.muster.manager.storage;

import dev.muster.api.Mount;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.text.ShownText;
import dev.muster.api.volume.NestedMounts;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.service.volume.HomeVolumes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * A directory inside a volume at which the container sees other data, which copies of the volume lack. A local volume
 * there is no gap: it is copied with the outer one. Neither are mounts that the container cannot fill, or that begin empty
 * on purpose. Pure.
 *
 * @param directory in the container
 */
public record CopyGap(String volume, String service, String directory, Kind kind) {

    /** What is mounted there. */
    public enum Kind {
        IMAGE_VOLUME("the image's own VOLUME, which is empty in each new task"),
        ANONYMOUS("an anonymous volume, which is empty in each new task"),
        BIND("a bind mount"),
        PER_NODE("a volume that is separate on each node"),
        /** The only kind that another node sees too. */
        EXTERNAL("a volume outside the node");

        private final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    /** The gaps in one volume of a group. */
    public static List<CopyGap> of(VolumeGroup group, String volume) {
        return group.uses().stream()
                .flatMap(use -> of(use.service().getSpec(), use.revision(), use.slot(), use.tasks()).stream())
                .filter(gap -> gap.volume.equals(volume))
                .distinct()
                .toList();
    }

    /** @param tasks only their nodes know the image's volumes */
    static List<CopyGap> of(ServiceSpec spec, ServiceRevision revision, long slot, Collection<Task> tasks) {
        var mounts = ServiceMounts.of(revision);
        var single = HomeVolumes.exclusive(spec, revision, slot);
        var gaps = new ArrayList<CopyGap>();
        BiConsumer<String, Function<String, Optional<Kind>>> add = (directory, kind) -> outer(revision, slot, directory)
                .ifPresent(volume -> kind.apply(volume)
                        .ifPresent(
                                found -> gaps.add(new CopyGap(volume, revision.getServiceName(), directory, found))));
        for (var mount : mounts) {
            var name = HomeVolumes.name(revision, mount.getSource(), slot);
            add.accept(
                    mount.getTarget(),
                    volume -> kind(
                            mount,
                            name.filter(one -> single.contains(one) || !single.contains(volume))
                                    .isPresent()));
        }
        tasks.stream()
                .flatMap(task -> task.getStatus().getContainer().getImageVolumesList().stream())
                .distinct()
                .filter(directory ->
                        mounts.stream().noneMatch(mount -> NestedMounts.same(mount.getTarget(), directory)))
                .forEach(directory -> add.accept(directory, _ -> Optional.of(Kind.IMAGE_VOLUME)));
        return gaps;
    }

    /** The local volumes that are mounted inside one, at any depth, and are copied with it. */
    public static List<String> nested(VolumeGroup group, String volume) {
        return group.uses().stream()
                .flatMap(use -> ServiceMounts.of(use.revision()).stream()
                        .filter(mount -> HomeVolumes.staysWhereItIs(mount) && isInside(use, mount.getTarget(), volume))
                        .flatMap(mount -> HomeVolumes.name(use.revision(), mount.getSource(), use.slot()).stream()))
                .filter(name -> !name.equals(volume))
                .distinct()
                .toList();
    }

    private static boolean isInside(VolumeGroup.Use use, String directory, String volume) {
        return outer(use.revision(), use.slot(), directory).equals(Optional.of(volume))
                || NestedMounts.around(ServiceMounts.of(use.revision()), directory)
                        .filter(outer -> isInside(use, outer.getTarget(), volume))
                        .isPresent();
    }

    private static Optional<String> outer(ServiceRevision revision, long slot, String directory) {
        return NestedMounts.around(ServiceMounts.of(revision), directory)
                .filter(HomeVolumes::isLocal)
                .flatMap(outer -> HomeVolumes.name(revision, outer.getSource(), slot));
    }

    /** @param follows whether a local volume of that name is wherever the outer one is */
    private static Optional<Kind> kind(Mount mount, boolean follows) {
        if (mount.getReadOnly() || mount.getType() == Mount.Type.TMPFS) {
            return Optional.empty();
        }
        if (HomeVolumes.isLocal(mount)) {
            return !follows && HomeVolumes.staysWhereItIs(mount) ? Optional.of(Kind.PER_NODE) : Optional.empty();
        }
        return Optional.of(
                mount.getType() == Mount.Type.BIND
                        ? Kind.BIND
                        : mount.getSource().isEmpty() ? Kind.ANONYMOUS : Kind.EXTERNAL);
    }

    /** To follow the word "copies". */
    public String text() {
        return "do not include " + ShownText.line(directory) + " of service " + service + ", " + kind.words;
    }

    public String warning() {
        return "copies of volume " + volume + " " + text()
                + (kind == Kind.IMAGE_VOLUME
                        ? ": copy its files out of the container, and then mount a named volume there"
                        : "");
    }
}

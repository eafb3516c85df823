package dev.muster.worker.volume;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.host.AtomicFiles;
import dev.muster.host.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;

/**
 * The volumes that a service's only task has in the place of anonymous ones. They are named volumes, with two differences: each
 * image fills them anew until a task has written to them, and they are deleted a week after the managers have said that nothing
 * needs them. Thread-safe; throws {@link VolumeFailure}.
 */
public final class KeptVolumes {
    private static final System.Logger LOG = System.getLogger(KeptVolumes.class.getName());

    /** Beside the content of a kept volume. It has the time since which nothing needs the volume, or is empty. */
    private static final String MARK = "kept";

    private static final Duration KEPT_FOR = Duration.ofDays(7);

    private final LocalVolumes volumes;
    private final InstantSource clock;
    private final ImageContent imageContent;

    KeptVolumes(LocalVolumes volumes, InstantSource clock, ImageContent imageContent) {
        this.volumes = volumes;
        this.clock = clock;
        this.imageContent = imageContent;
    }

    private interface Work<T> {
        T on(Path directory) throws IOException;
    }

    private <T> T locked(String name, Work<T> work) {
        try (var _ = volumes.exclusive(name)) {
            return work.on(directory(name));
        } catch (IOException e) {
            throw VolumeFailure.io("could not keep volume " + name, e);
        }
    }

    private Path directory(String name) {
        return VolumeFile.directory(volumes.root(), name);
    }

    /**
     * Gives a task's anonymous volume the name, also while it is mounted. It can be repeated.
     *
     * @param filledAt what has not changed since then is the image's
     * @return the name that the data has now: another one if that was taken
     */
    public String takeOver(String anonymous, String name, Instant filledAt) {
        var spare = name + "_" + anonymous.substring(0, 6);
        return locked(name, _ -> {
            var from = directory(anonymous);
            var kept = Files.exists(directory(spare)) || (Files.exists(from) && Files.exists(directory(name)))
                    ? spare
                    : name;
            if (Files.exists(VolumeFile.of(from))) {
                imageContent.complete(from, "", filledAt);
                Files.write(from.resolve(MARK), new byte[0]);
                VolumeFile.named(from);
                AtomicFiles.rename(from, directory(kept));
                volumes.users(anonymous).forEach(user -> volumes.adopt(user, kept));
                volumes.reporter().wake();
            }
            return kept;
        });
    }

    /** A task uses the volume: as a kept one, or by its name, which makes it an ordinary volume. */
    public void used(String name, boolean asKept) {
        if (asKept || Files.exists(directory(name).resolve(MARK))) {
            locked(name, directory -> {
                if (asKept) {
                    return Files.write(directory.resolve(MARK), new byte[0]);
                }
                imageContent.forget(directory);
                return Files.deleteIfExists(directory.resolve(MARK));
            });
        }
    }

    /** Whether the volume has no data, and lacks the files of this image. */
    public boolean needsFiles(String name, String image) {
        return locked(
                name,
                directory -> imageContent
                        .image(directory)
                        .map(other -> !other.equals(image))
                        .orElse(VolumeContent.isEmpty(volumes.content(name))));
    }

    /** Replaces the content. No container may be running on it, or start before {@link #filled}. */
    public void fill(String name, VolumeFiller filler) {
        locked(name, directory -> {
            imageContent.begin(directory);
            try (var entries = Files.list(volumes.content(name))) {
                for (var entry : entries.toList()) {
                    FileTrees.delete(entry);
                }
            }
            return filler.fill(volumes.content(name));
        });
    }

    /** Once the container is created, because that makes the mount points of other mounts in it. */
    public void filled(String name, String image) {
        locked(name, directory -> {
            imageContent.complete(directory, image, Instant.MAX);
            return name;
        });
    }

    /** Whether it is a kept volume that no task has written to. The caller has its lock. */
    boolean isDisposable(Volume volume) {
        var directory = directory(volume.name());
        try {
            return Files.exists(directory.resolve(MARK))
                    && imageContent.image(directory).isPresent();
        } catch (IOException e) {
            throw VolumeFailure.io("could not read volume " + volume.name(), e);
        }
    }

    /** Those of the names that are kept volumes without a task. */
    List<String> unused(Collection<String> names) {
        return names.stream()
                .filter(name -> volumes.users(name).isEmpty()
                        && Files.exists(directory(name).resolve(MARK)))
                .toList();
    }

    /** Takes the managers' answer about an unused volume. */
    void answered(String name, boolean needed) {
        try {
            if (locked(name, directory -> hasExpired(directory.resolve(MARK), needed))) {
                volumes.remove(name, true);
                LOG.log(System.Logger.Level.INFO, "removed volume {0}, which no service has needed for a week", name);
            }
        } catch (VolumeFailure e) {
            LOG.log(System.Logger.Level.DEBUG, "volume {0} stays: {1}", name, e.getMessage());
        }
    }

    private boolean hasExpired(Path mark, boolean needed) throws IOException {
        var since = Files.readString(mark);
        if (needed != since.isEmpty()) {
            AtomicFiles.replace(mark, (needed ? "" : Long.toString(clock.millis())).getBytes(UTF_8));
            return false;
        }
        return since.matches("\\d{1,18}") && clock.millis() - Long.parseLong(since) >= KEPT_FOR.toMillis();
    }
}

package dev.muster.worker.volume;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.DataVersion;
import dev.muster.api.ReportedVolume;
import dev.muster.api.ReportedVolume.Content;
import dev.muster.api.container.MountRules;
import dev.muster.api.volume.DataCheck;
import dev.muster.host.AtomicFiles;
import dev.muster.host.KernelError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Looks which data this node's disk has now. It leaves out volumes that are removed with their task, and those that are
 * mounted from elsewhere. Thread-safe.
 */
public final class VolumeInventory {
    private static final System.Logger LOG = System.getLogger(VolumeInventory.class.getName());

    /** Beside the content: in which boot, and in which directory, files were last seen. */
    private static final String SEEN = "files-seen";

    private static final String SEPARATE = " on a separate disk";

    private final Path root;
    private final String boot;
    private final ImageContent imageContent = new ImageContent();
    /** All volumes are looked at every few seconds, so each one's options are parsed only once. */
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    /** The volumes that have failed a check since the last report. */
    private final Set<String> missed = ConcurrentHashMap.newKeySet();

    /** @param id empty if the volume is left out */
    private record Known(String file, String id, boolean mounted) {}

    VolumeInventory(Path root, String boot) {
        this.root = root;
        this.boot = boot;
    }

    /** What is wrong with the volume, if it lacks the expected data. */
    public Optional<String> problem(String name, DataVersion expected, String hostname) {
        known.remove(name);
        var found = look(name);
        var check = DataCheck.of(expected, found);
        if (check == DataCheck.OK) {
            return Optional.empty();
        }
        missed.add(name);
        return Optional.of("volume " + name + " " + check.text(hostname, expected, found));
    }

    ImageContent imageContent() {
        return imageContent;
    }

    /** The first of the volumes that are mounted from elsewhere, as of the last look at {@link #all}. */
    List<String> mounted() {
        return known.entrySet().stream()
                .filter(one -> one.getValue().mounted())
                .map(Map.Entry::getKey)
                .sorted()
                .limit(DataCheck.MAX_MOUNTED)
                .toList();
    }

    /** The managers must hear of these, even if the list is cut. */
    Set<String> takeMissed() {
        var taken = Set.copyOf(missed);
        missed.removeAll(taken);
        return taken;
    }

    public ReportedVolume look(String name) {
        var volume = ReportedVolume.newBuilder().setName(name);
        var directory = root.resolve(name);
        try {
            var id = id(name);
            if (!id.isEmpty()) {
                volume.setVersion(VolumeVersions.of(id, directory)).setContent(content(directory));
            }
        } catch (NoSuchFileException _) {
            volume.clearVersion();
            if (Files.notExists(VolumeFile.of(directory)) && Files.exists(directory.resolve(SEEN))) {
                volume.setContent(Content.UNREADABLE).setError(VolumeFile.of(directory) + " is missing");
            }
        } catch (IOException | DirectoryIteratorException | VolumeFailure e) {
            volume.setContent(Content.UNREADABLE).setError(String.valueOf(e.getMessage()));
        }
        return volume.build();
    }

    private String id(String name) throws IOException {
        var directory = root.resolve(name);
        var attributes = Files.readAttributes(VolumeFile.of(directory), BasicFileAttributes.class);
        var file = attributes.fileKey() + " " + attributes.lastModifiedTime().to(TimeUnit.NANOSECONDS);
        var found = known.get(name);
        if (found == null || !found.file().equals(file)) {
            var named = VolumeFile.read(directory).filter(one -> !one.anonymous());
            boolean stays = named.filter(Volume::onThisDisk).isPresent();
            found = new Known(
                    file,
                    stays ? VolumeFile.id(Files.readAllBytes(VolumeFile.of(directory))) : "",
                    named.isPresent() && !stays);
            known.put(name, found);
        }
        return found.id();
    }

    private Content content(Path directory) throws IOException {
        var content = directory.resolve(LocalVolumes.CONTENT);
        var seen = seen(directory);
        if (seen.orElse("").endsWith(SEPARATE) && !SeparateDisks.has(directory)) {
            // The mount may have hidden older files.
            return Content.EMPTIED;
        }
        if (!Files.notExists(content) && hasFiles(content)) {
            return imageContent.isUnchanged(directory) ? Content.EMPTY : Content.FILLED;
        }
        return seen.isEmpty() || (Files.exists(content) && seen.get().equals(sighting(directory)))
                ? Content.EMPTY
                : Content.EMPTIED;
    }

    /** A new file system has only that directory. */
    private static boolean hasFiles(Path content) throws IOException {
        try (var entries = Files.list(content)) {
            return entries.anyMatch(entry -> !entry.endsWith("lost+found"));
        }
    }

    private static Optional<String> seen(Path directory) throws IOException {
        try {
            return Optional.of(new String(Files.readAllBytes(directory.resolve(SEEN)), UTF_8));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    private String sighting(Path directory) throws IOException {
        return boot + " "
                + Files.readAttributes(directory.resolve(LocalVolumes.CONTENT), BasicFileAttributes.class)
                        .fileKey()
                + (SeparateDisks.has(directory) ? SEPARATE : "");
    }

    /** Notes whether the volume has files, so that a later boot can tell a missing mount from a volume that was emptied on purpose. */
    void remember(ReportedVolume volume) {
        var directory = root.resolve(volume.getName());
        try {
            if (volume.getContent() == Content.EMPTY) {
                acceptEmpty(volume.getName());
            } else if (volume.getContent() == Content.FILLED) {
                var sighting = sighting(directory);
                if (!seen(directory).equals(Optional.of(sighting)) && content(directory) == Content.FILLED) {
                    SeparateDisks.markIfNew(directory, look(volume.getName()).getVersion());
                    AtomicFiles.replaceWithoutSync(directory.resolve(SEEN), sighting.getBytes(UTF_8));
                }
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the content of {0} is noted later: {1}", directory, e.getMessage());
        }
    }

    /** Forgets that the volume had files. */
    public void acceptEmpty(String name) throws IOException {
        var directory = root.resolve(name);
        if (Files.exists(directory.resolve(SEEN))) {
            AtomicFiles.delete(directory.resolve(SEEN));
        }
    }

    /** All volumes, by name. */
    SortedMap<String, ReportedVolume> all() throws IOException {
        var all = new TreeMap<String, ReportedVolume>();
        var present = directories(root);
        known.keySet().retainAll(present);
        for (var name : present) {
            var volume = look(name);
            if (volume.getContent() != Content.ABSENT) {
                all.put(name, volume);
            }
        }
        return all;
    }

    /** The names of the directories in one that may be missing. Those that no volume can have are left out. */
    static Set<String> directories(Path parent) throws IOException {
        try (var entries = Files.list(parent)) {
            return entries.filter(entry -> !Files.isRegularFile(entry))
                    .map(entry -> entry.getFileName().toString())
                    .filter(name ->
                            MountRules.problemOfVolume(name, "", Map.of()).isEmpty())
                    .collect(Collectors.toSet());
        } catch (NoSuchFileException _) {
            return Set.of();
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Whether the disk of a volume or a copy takes no writes. After an error, ext4 still calls itself writable. */
    public static boolean isReadOnly(Path directory) {
        try (var _ = FileChannel.open(VolumeFile.of(directory), StandardOpenOption.WRITE)) {
            return false;
        } catch (IOException e) {
            return KernelError.READ_ONLY.caused(e);
        }
    }
}

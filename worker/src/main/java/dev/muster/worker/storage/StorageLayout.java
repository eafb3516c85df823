package dev.muster.worker.storage;

import dev.muster.api.ReceiveWork;
import dev.muster.api.StorageWork;
import dev.muster.api.WorkVolume;
import dev.muster.host.AtomicFiles;
import dev.muster.worker.volume.VolumeReporter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Where the copies of volumes are: in {@code .storage} among the volumes, so that a rename makes a copy a volume. Each
 * copy looks like a volume's directory, with {@link #CONTENT} and {@link #OPTIONS}. The paths need not exist.
 *
 * @param volumes the directory of all volumes
 */
public record StorageLayout(Path volumes) {
    public static final String CONTENT = "_data";
    public static final String OPTIONS = "opts.json";
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.@-]*");

    public Path root() {
        return volumes.resolve(".storage");
    }

    public Path volume(String name) {
        return child(volumes, name);
    }

    /** The directory of all copies that an operation brings to this node. */
    public Path incoming(String operationId) {
        return child(root().resolve("incoming"), operationId);
    }

    public Path incoming(String operationId, String name) {
        return child(incoming(operationId), name);
    }

    Path standby(String name) {
        return child(volumes.resolve(VolumeReporter.STANDBY), name);
    }

    Path standby(WorkVolume volume) {
        return standby(volume.getName()).resolve(Integer.toString(volume.getDirectory()));
    }

    /** Both directories of a standby copy. */
    List<Path> standbyDirectories(String name) {
        return List.of(standby(name).resolve("0"), standby(name).resolve("1"));
    }

    /** The work's standby or incoming directories, or the old copies that it names, by the volume's name. */
    Map<String, Path> copies(StorageWork work, boolean standby) {
        var copies = new TreeMap<String, Path>();
        work.getVolumesList()
                .forEach(volume -> copies.put(
                        volume.getName(),
                        !volume.getAside().isEmpty()
                                ? child(aside(volume), volume.getName())
                                : standby ? standby(volume) : incoming(work.getOperationId(), volume.getName())));
        return copies;
    }

    /** The clone that a backup reads. */
    public Path backup(String name) {
        return child(root().resolve("backup"), name);
    }

    /** The clone from which standby copies are made. */
    Path clone(String name) {
        return child(root().resolve("clone"), name);
    }

    /** Holds the volumes that were replaced or have moved. */
    Path aside() {
        return volumes.resolve(VolumeReporter.ASIDE);
    }

    /** The directory that the managers have chosen for an old copy. */
    Path aside(WorkVolume volume) {
        return child(aside(), volume.getAside());
    }

    /** Creates a directory with its parents, for root only: copies hold programs that set their user. */
    public static Path create(Path directory) throws IOException {
        return AtomicFiles.createDirectories(directory);
    }

    private static Path child(Path parent, String name) {
        if (!NAME.matcher(name).matches()) {
            throw new WorkFailure("invalid name of a volume or an operation: " + name);
        }
        return parent.resolve(name);
    }

    /** The directories that a work needs for itself. */
    Set<Path> claims(StorageWork work) {
        var claims = new HashSet<Path>();
        if (work.hasStandby()) {
            // It uses no directory, but must not overlap with its own earlier run.
            claims.add(child(root(), work.getId()));
        }
        for (var volume : work.getVolumesList()) {
            claims.addAll(claims(work, volume));
            if (!volume.getAside().isEmpty()) {
                claims.add(aside(volume));
            }
        }
        return claims;
    }

    private List<Path> claims(StorageWork work, WorkVolume of) {
        var name = of.getName();
        return switch (work.getKindCase()) {
            case BACKUP -> List.of(volume(name), backup(name));
            case FETCH -> List.of(incoming(work.getOperationId(), name));
            case SEND -> work.getSend().getClone() ? List.of(clone(name)) : List.of();
            case RECEIVE ->
                work.getReceive().getMode() == ReceiveWork.Mode.STANDBY
                        ? List.of(standby(name))
                        : List.of(volume(name), incoming(work.getOperationId(), name));
            case INSTALL ->
                List.of(
                        volume(name),
                        work.getInstall().getStandby() ? standby(name) : incoming(work.getOperationId(), name));
            case RETIRE -> List.of(work.getRetire().getStandby() ? standby(name) : volume(name));
            case PREPARE, STANDBY, ADOPT, PRUNE, KIND_NOT_SET -> List.of();
        };
    }
}

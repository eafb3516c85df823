package dev.muster.node.upgrade;

import dev.muster.api.container.ContainerIds;
import dev.muster.host.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts the files that an earlier release has left on this node. The daemon calls it at every start, once it holds
 * the data directory and before anything else reads it. So a step must change nothing if its files already have today's
 * form, and must be able to continue after a kill at any point.
 */
public final class NodeFiles {
    private NodeFiles() {}

    /**
     * Runs all conversions.
     *
     * @param runDir holds the files that last only until the host is restarted
     * @throws UncheckedIOException if a file cannot be converted. The daemon must not start then.
     */
    public static void convert(Path dataDir, Path runDir) {
        try {
            deleteRehearsalGroup(dataDir);
            SandboxTexts.convert(runDir);
            linkNetworkFiles(runDir);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot convert the files of an earlier version of Muster in " + dataDir + " and " + runDir + ": "
                            + e + ". Fix that, and start musterd again",
                    e);
        }
    }

    /** Managers ran a temporary Raft group at their start, which stayed on the disk if they were killed. */
    private static void deleteRehearsalGroup(Path dataDir) throws IOException {
        FileTrees.delete(dataDir.resolve("manager").resolve("rehearsal"));
    }

    /**
     * Before 0.3.0, a container's network files were at the top of their tmpfs. Those names stay as hard links, because
     * a container that has been created but not started mounts the files by them.
     */
    private static void linkNetworkFiles(Path runDir) throws IOException {
        for (Path task : entries(runDir.resolve("tasks"), "*")) {
            Path top = task.resolve("network");
            Path place = top.resolve("containers")
                    .resolve(ContainerIds.of(task.getFileName().toString()));
            for (Path file : entries(top, "{hosts,hostname,resolv.conf}")) {
                Path link = Files.createDirectories(place).resolve(file.getFileName());
                if (Files.notExists(link)) {
                    Files.createLink(link, file);
                }
            }
        }
    }

    /** Empty if there is no such directory. */
    private static List<Path> entries(Path directory, String glob) throws IOException {
        var found = new ArrayList<Path>();
        if (Files.isDirectory(directory)) {
            try (var entries = Files.newDirectoryStream(directory, glob)) {
                entries.forEach(found::add);
            }
        }
        return found;
    }
}

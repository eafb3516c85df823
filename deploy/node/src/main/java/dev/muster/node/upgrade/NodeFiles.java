package dev.muster.node.upgrade;

import dev.muster.host.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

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
}

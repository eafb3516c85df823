package dev.muster.manager.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The files of snapshots that a leader sends. Ratis writes each transfer into a new directory below {@code tmp}. Then it
 * renames {@code sm} to {@code sm.tmpDATE}, renames the new directory to {@code sm}, and deletes the old log. It syncs
 * none of this, and removes nothing that a broken transfer leaves. Call these methods under the member's lock, or while
 * it does not run.
 */
final class ReceivedSnapshots {
    private ReceivedSnapshots() {}

    /** Syncs what was received, before it replaces the snapshots and the log. */
    static void sync(Path group) throws IOException {
        try (var paths = Files.walk(transfers(group))) {
            for (var path : paths.toList()) {
                PrivateFiles.sync(path);
            }
        }
    }

    /** Deletes what unfinished transfers have written. */
    static void discard(Path group) throws IOException {
        if (Files.exists(transfers(group))) {
            GroupDirectories.delete(transfers(group));
        }
    }

    /** Undoes an installation that a crash has interrupted between its two renames, and deletes all leftovers. */
    static void repair(Path group) throws IOException {
        var snapshots = GroupDirectories.snapshots(group);
        for (var former : formerSnapshots(group)) {
            if (Files.exists(snapshots)) {
                GroupDirectories.delete(former);
            } else {
                PrivateFiles.move(former, snapshots);
            }
        }
        discard(group);
    }

    /** Newest first. */
    private static List<Path> formerSnapshots(Path group) throws IOException {
        var found = new ArrayList<Path>();
        try (var directories = Files.newDirectoryStream(group, "sm.tmp*")) {
            directories.forEach(found::add);
        }
        return found.stream().sorted().toList().reversed();
    }

    private static Path transfers(Path group) {
        return group.resolve("tmp");
    }
}

package dev.muster.worker.script;

import static java.lang.System.Logger.Level.WARNING;

import dev.muster.host.AtomicFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;

/**
 * A script in the data directory. It is written only if it is missing or different, so a daemon also starts on a full
 * disk: with the script that is there, if any, and otherwise without it. Any thread.
 */
public final class InstalledScript {
    private static final System.Logger LOG = System.getLogger(InstalledScript.class.getName());

    private final Path file;
    private final byte[] content;

    private InstalledScript(Path file, byte[] content) {
        this.file = file;
        this.content = content;
    }

    /** Installs the script if that is possible now; otherwise {@link #require} tries again. */
    public static InstalledScript of(Path file, String text) {
        var script = new InstalledScript(file, text.getBytes(StandardCharsets.UTF_8));
        try {
            script.install();
        } catch (IOException e) {
            LOG.log(
                    WARNING,
                    "cannot write {0}: {1}; {2}",
                    file,
                    e.toString(),
                    Files.exists(file)
                            ? "the existing script is used"
                            : "operations that need it wait until it can be written");
        }
        return script;
    }

    /** The script's path. The file exists when this returns. */
    public Path require() throws IOException {
        if (!Files.exists(file)) {
            install();
        }
        return file;
    }

    /** Replaces the file atomically, because a shell may be reading the old one. */
    private synchronized void install() throws IOException {
        if (Files.exists(file) && Files.isExecutable(file) && Arrays.equals(Files.readAllBytes(file), content)) {
            return;
        }
        Files.createDirectories(file.toAbsolutePath().getParent());
        Path beside = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.write(beside, content);
            Files.setPosixFilePermissions(beside, PosixFilePermissions.fromString("rwx------"));
            AtomicFiles.rename(beside, file);
        } finally {
            Files.deleteIfExists(beside);
        }
    }
}

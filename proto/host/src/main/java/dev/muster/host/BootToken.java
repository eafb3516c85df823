package dev.muster.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** Names one boot of a host: it is the same after a restart of the daemon, and differs after a reboot. Any thread. */
public final class BootToken {
    private static final Path KERNEL = Path.of("/proc/sys/kernel/random");

    private BootToken() {}

    /**
     * Combines the kernel's boot id with a random file. Neither is enough: hosts that are containers share a kernel, and
     * the run directory may be on a disk.
     */
    public static synchronized String of(Path runDirectory) {
        var file = runDirectory.resolve("boot-token");
        try {
            if (!Files.exists(file)) {
                AtomicFiles.createDirectories(runDirectory);
                AtomicFiles.replace(file, kernel("uuid").getBytes(UTF_8));
            }
            var both = kernel("boot_id") + Files.readString(file);
            return UUID.nameUUIDFromBytes(both.getBytes(UTF_8)).toString();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot use " + file + ": " + e.getMessage(), e);
        }
    }

    private static String kernel(String name) throws IOException {
        return Files.readAllLines(KERNEL.resolve(name)).getFirst();
    }
}

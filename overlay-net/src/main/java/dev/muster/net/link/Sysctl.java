package dev.muster.net.link;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Kernel settings of the calling thread's network namespace: call it on a thread inside. */
public final class Sysctl {
    private static final Path ROOT = Path.of("/proc/sys/net");

    /** The settings that are read here are a few numbers. Without a limit, each read would allocate 8 KB. */
    private static final int MAX_BYTES = 256;

    private Sysctl() {}

    /**
     * The value of a setting.
     *
     * @param name below {@code net}, with slashes: {@code ipv4/ip_forward}
     * @return absent if this kernel has no such setting
     */
    public static Optional<String> read(String name) {
        try (var file = Files.newInputStream(ROOT.resolve(name))) {
            return Optional.of(new String(file.readNBytes(MAX_BYTES), StandardCharsets.US_ASCII).strip());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Writes it unless it has that value already. */
    public static void write(String name, int value) {
        var wanted = Integer.toString(value);
        if (read(name).filter(wanted::equals).isPresent()) {
            return;
        }
        try {
            Files.writeString(ROOT.resolve(name), wanted);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot set net/" + name + " to " + wanted, e);
        }
    }

    /** Whether a setting has the value, or could be given it. */
    public static boolean canBe(String name, int value) {
        return read(name).equals(Optional.of(Integer.toString(value))) || Files.isWritable(ROOT.resolve(name));
    }

    /** Writes a setting that some kernels lack. */
    public static void writeIfPresent(String name, int value) {
        if (Files.exists(ROOT.resolve(name))) {
            write(name, value);
        }
    }

    /** Raises a limit if it is lower. Machine-wide limits are visible only in the initial namespace. */
    public static void raiseIfPresent(String name, int least) {
        if (read(name).filter(text -> Integer.parseInt(text) < least).isPresent()) {
            write(name, least);
        }
    }
}

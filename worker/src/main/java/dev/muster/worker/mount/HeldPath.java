package dev.muster.worker.mount;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.muster.tar.FileNames;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * A file or directory that the kernel looked up inside an untrusted directory: an image, a volume or a container's
 * root. No link can lead out of that directory, even if it is changed meanwhile. The result is held open, and
 * {@link #path} leads to it even if its name now refers to something else.
 *
 * <p>Nothing is opened for reading, so devices and pipes are safe to look up. Check the type before reading. Any
 * thread; use a platform thread if the directory may be on a network file system.
 */
@SuppressWarnings("restricted")
public final class HeldPath implements AutoCloseable {

    /** The system call has the same number on all architectures; libc has no function for it. */
    private static final long OPENAT2 = 437;

    private static final int CURRENT_DIRECTORY = -100;

    /** O_PATH and O_CLOEXEC, the same on x86 and Arm. */
    private static final long PATH_ONLY = 0x200000 | 0x80000;

    /** linux/openat2.h. */
    private static final long NO_MAGIC_LINKS = 0x02;

    private static final long NO_LINKS = 0x04;
    private static final long BENEATH = 0x08;
    private static final long IN_ROOT = 0x10;

    private static final int EINTR = 4;
    private static final int EAGAIN = 11;
    private static final int ENOTDIR = 20;
    private static final int EXDEV = 18;
    private static final int ELOOP = 40;

    /**
     * The kernel fails a lookup with ".." if anything on the host is renamed or mounted at that moment, and expects a
     * retry. On a busy host a few attempts in a row may fail, but never this many.
     */
    private static final int ATTEMPTS = 1000;

    /** struct open_how: flags, mode, resolve. */
    private static final MemoryLayout HOW = MemoryLayout.sequenceLayout(3, JAVA_LONG);

    private static final MethodHandle SYSCALL = Libc.handle(
            "syscall",
            FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_INT, ADDRESS, ADDRESS, JAVA_LONG),
            Linker.Option.firstVariadicArg(1));
    private static final MethodHandle CLOSE = Libc.function("close", JAVA_INT);

    private final int descriptor;
    private boolean closed;

    private HeldPath(int descriptor) {
        this.descriptor = descriptor;
    }

    /**
     * Looks up a path with the directory as the root: absolute links start there, and ".." stops there. Empty if there
     * is no such file.
     */
    public static Optional<HeldPath> inRoot(Path root, String path) {
        return open(root, path, IN_ROOT);
    }

    /** Looks a path up below a directory, and fails at links and ".." that lead out. Empty if there is no such file. */
    public static Optional<HeldPath> beneath(Path directory, String path) {
        return open(directory, path, BENEATH);
    }

    /** Holds the entry with this name in a held directory; empty if it is missing or is a link. */
    public Optional<HeldPath> child(String name) {
        return open(path(), name, BENEATH | NO_LINKS);
    }

    private static Optional<HeldPath> open(Path directory, String path, long resolve) {
        try (var arena = Arena.ofConfined()) {
            var state = Libc.state(arena);
            var how = arena.allocate(HOW);
            how.setAtIndex(JAVA_LONG, 0, PATH_ONLY);
            int top = call(state, CURRENT_DIRECTORY, arena.allocateFrom(directory.toString()), how);
            if (top < 0) {
                throw Libc.failure("could not open " + directory, state);
            }
            try (var _ = new HeldPath(top)) {
                how.setAtIndex(JAVA_LONG, 2, resolve | NO_MAGIC_LINKS);
                int found = call(state, top, name(arena, path.isEmpty() ? "." : path), how);
                if (found >= 0) {
                    return Optional.of(new HeldPath(found));
                }
                if ((resolve & NO_LINKS) != 0 && Libc.errno(state) == ELOOP) {
                    return Optional.empty();
                }
                return switch (Libc.errno(state)) {
                    case Mounts.ENOENT, ENOTDIR -> Optional.empty();
                    case EXDEV ->
                        throw new MountFailure("'" + path + "' points outside " + directory, EXDEV, "refused");
                    default -> throw Libc.failure("could not open '" + path + "' in " + directory, state);
                };
            }
        } catch (Throwable e) {
            throw Libc.unchecked(e);
        }
    }

    private static MemorySegment name(Arena arena, String path) {
        var bytes = FileNames.bytes(path);
        return arena.allocateFrom(JAVA_BYTE, Arrays.copyOf(bytes, bytes.length + 1));
    }

    private static int call(MemorySegment state, int directory, MemorySegment path, MemorySegment how)
            throws Throwable {
        for (int attempt = 1; ; attempt++) {
            long result = (long) SYSCALL.invokeExact(state, OPENAT2, directory, path, how, how.byteSize());
            int errno = result < 0 ? Libc.errno(state) : 0;
            if ((errno != EAGAIN && errno != EINTR) || attempt == ATTEMPTS) {
                return (int) result;
            }
        }
    }

    /**
     * A path to the held file, valid in this process and its children until this object is closed. Use it for opening,
     * listing, mounting and copying. Avoid {@code toRealPath}, which would look up the name again.
     */
    public Path path() {
        return Path.of("/proc/" + ProcessHandle.current().pid() + "/fd/" + descriptor);
    }

    /** The id of the mount that the file is on, as in mountinfo. */
    String mountId() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/fdinfo/" + descriptor)).stream()
                .filter(line -> line.startsWith("mnt_id:"))
                .map(line -> line.substring("mnt_id:".length()).strip())
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        try (var arena = Arena.ofConfined()) {
            // The descriptor is released whatever close returns.
            int _ = (int) CLOSE.invokeExact(Libc.state(arena), descriptor);
        } catch (Throwable e) {
            throw Libc.unchecked(e);
        }
    }
}

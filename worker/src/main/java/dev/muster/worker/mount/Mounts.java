package dev.muster.worker.mount;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/**
 * mount(2), umount2(2) and statfs(2) of libc. Stateless; any thread. Mounts of network file systems may block for a
 * long time, so their callers use a platform thread.
 */
@SuppressWarnings("restricted")
public final class Mounts {

    /** Flags of mount(2), linux/mount.h. */
    public static final long READ_ONLY = 1;

    public static final long NO_SUID = 2;
    public static final long NO_DEV = 4;
    public static final long NO_EXEC = 8;
    public static final long SYNCHRONOUS = 16;
    public static final long REMOUNT = 32;
    public static final long MANDATORY_LOCKS = 64;
    public static final long DIR_SYNC = 128;
    public static final long NO_SYMFOLLOW = 256;
    public static final long NO_ATIME = 1024;
    public static final long NO_DIRATIME = 2048;
    public static final long BIND = 4096;
    public static final long RECURSIVE = 16384;
    public static final long UNBINDABLE = 1 << 17;
    public static final long PRIVATE = 1 << 18;
    public static final long SLAVE = 1 << 19;
    public static final long SHARED = 1 << 20;
    public static final long REL_ATIME = 1 << 21;
    public static final long STRICT_ATIME = 1 << 24;

    /** The flags that restrict a mount. They have the same values in the result of statfs(2). */
    public static final long RESTRICTIONS = READ_ONLY | NO_SUID | NO_DEV | NO_EXEC;

    /** No such file or directory. */
    public static final int ENOENT = 2;

    /** Not a mount point, or an option that this kernel does not know. */
    public static final int EINVAL = 22;

    private static final int DETACH = 2;
    private static final int DO_NOT_FOLLOW = 8;

    /** linux/magic.h. */
    private static final long TMPFS_MAGIC = 0x01021994L;

    /** Larger than struct statfs on every 64-bit Linux; its first field is the type, one word. */
    private static final long STATFS_BYTES = 256;

    private static final long STATFS_FLAGS_OFFSET = 80;

    private static final MethodHandle MOUNT = Libc.function("mount", ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS);
    private static final MethodHandle UNMOUNT = Libc.function("umount2", ADDRESS, JAVA_INT);
    private static final MethodHandle STATFS = Libc.function("statfs", ADDRESS, ADDRESS);
    private static final MethodHandle GETPAGESIZE = Libc.function("getpagesize");

    private Mounts() {}

    /**
     * Mounts a file system.
     *
     * @param source the source, in the form that the type expects
     * @param flags this class's flags, combined with bitwise or
     * @param options the type's own options, comma-separated
     */
    public static void mount(String source, Path target, String type, long flags, String options) {
        try (var arena = Arena.ofConfined()) {
            var state = Libc.state(arena);
            int result = (int) MOUNT.invokeExact(
                    state,
                    arena.allocateFrom(source),
                    arena.allocateFrom(target.toString()),
                    arena.allocateFrom(type),
                    flags,
                    arena.allocateFrom(options));
            if (result != 0) {
                throw Libc.failure("could not mount " + type + " '" + source + "' on " + target, state);
            }
        } catch (Throwable e) {
            throw Libc.unchecked(e);
        }
    }

    /** Mounts a tmpfs that only root can enter. It is never swapped, if the kernel supports that. */
    public static void mountSecretTmpfs(String source, Path target, String limits) {
        long flags = NO_SUID | NO_DEV | NO_EXEC;
        try {
            mount(source, target, "tmpfs", flags, "mode=0700,noswap," + limits);
        } catch (MountFailure e) {
            if (e.errno() != EINVAL) {
                throw e;
            }
            // Kernels before 6.4 do not know noswap.
            mount(source, target, "tmpfs", flags, "mode=0700," + limits);
        }
    }

    /**
     * Detaches the mount from the path immediately; the kernel frees it when its last user is gone. False if nothing is
     * mounted there.
     */
    public static boolean unmount(Path target) {
        try (var arena = Arena.ofConfined()) {
            var state = Libc.state(arena);
            int result =
                    (int) UNMOUNT.invokeExact(state, arena.allocateFrom(target.toString()), DETACH | DO_NOT_FOLLOW);
            if (result == 0) {
                return true;
            }
            int errno = Libc.errno(state);
            if (errno == ENOENT || errno == EINVAL) {
                return false;
            }
            throw Libc.failure("could not unmount " + target, state);
        } catch (Throwable e) {
            throw Libc.unchecked(e);
        }
    }

    /** Detaches all mounts that are stacked on the path. */
    public static void unmountAll(Path target) {
        while (unmount(target)) {
            Thread.onSpinWait();
        }
    }

    /** Whether the path lies on a tmpfs. */
    public static boolean onTmpfs(Path path) {
        return statfs(path, 0) == TMPFS_MAGIC;
    }

    /** The {@link #RESTRICTIONS} of the mount that the path lies on. */
    public static long restrictions(Path path) {
        return statfs(path, STATFS_FLAGS_OFFSET) & RESTRICTIONS;
    }

    /** The size of a page of memory, which is the unit of a tmpfs. Kernels for arm64 have 4, 16 or 64 KiB. */
    public static int pageBytes() {
        try (var arena = Arena.ofConfined()) {
            return (int) GETPAGESIZE.invokeExact(Libc.state(arena));
        } catch (Throwable e) {
            throw Libc.unchecked(e);
        }
    }

    private static long statfs(Path path, long offset) {
        try (var arena = Arena.ofConfined()) {
            var state = Libc.state(arena);
            var statfs = arena.allocate(STATFS_BYTES, Long.BYTES);
            int result = (int) STATFS.invokeExact(state, arena.allocateFrom(path.toString()), statfs);
            if (result != 0) {
                throw Libc.failure("could not find the file system of " + path, state);
            }
            return statfs.get(JAVA_LONG, offset);
        } catch (Throwable e) {
            throw Libc.unchecked(e);
        }
    }
}

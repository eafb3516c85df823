package dev.muster.worker.mount;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.nio.file.Path;
import java.time.Duration;

/** Makes the bind mounts that mount(2) cannot: into a running container, and with mapped ids. Stateless; any thread. */
@SuppressWarnings("restricted")
public final class Rebind {
    /** Older C libraries have no functions for these system calls. Their numbers are the same on amd64 and arm64. */
    private static final long OPEN_TREE = 428;

    private static final long MOVE_MOUNT = 429;
    private static final long MOUNT_SETATTR = 442;

    /** linux/fcntl.h, linux/sched.h and linux/mount.h. */
    private static final long AT_FDCWD = -100;

    private static final long AT_EMPTY_PATH = 0x1000;
    private static final int O_CLOEXEC = 0x80000;
    private static final int CLONE_FS = 0x200;
    private static final int CLONE_NEWNS = 0x20000;
    private static final int MNT_DETACH = 2;
    private static final long OPEN_TREE_CLONE = 1;
    private static final long MOUNT_ATTR_IDMAP = 0x100000;
    private static final long MOVE_MOUNT_F_EMPTY_PATH = 0x04;
    private static final long MOVE_MOUNT_T_SYMLINKS = 0x10;

    private static final MethodHandle SYSCALL = Libc.handle(
            "syscall",
            FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
            Linker.Option.firstVariadicArg(1));
    private static final MethodHandle OPEN =
            Libc.handle("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), Linker.Option.firstVariadicArg(2));
    private static final MethodHandle CLOSE = Libc.function("close", JAVA_INT);
    private static final MethodHandle UNSHARE = Libc.function("unshare", JAVA_INT);
    private static final MethodHandle SETNS = Libc.function("setns", JAVA_INT, JAVA_INT);
    private static final MethodHandle UNMOUNT = Libc.function("umount2", ADDRESS, JAVA_INT);

    private Rebind() {}

    /**
     * Mounts a file of the host in place of what is mounted at the target. False after the timeout.
     *
     * @param pid a process of the container
     * @param target a path in the container
     * @throws MountFailure if the kernel refuses
     */
    public static boolean replace(int pid, Path source, String target, boolean readOnly, Duration atMost)
            throws InterruptedException {
        // The thread enters the container's mount namespace and never leaves it, so it must be used for nothing else.
        return BlockingCalls.call("rebind-" + pid, atMost, () -> replaceHere(pid, source, target, readOnly), _ -> {})
                .isPresent();
    }

    private static boolean replaceHere(int pid, Path source, String target, boolean readOnly) {
        try (var arena = Arena.ofConfined()) {
            // Loaded first: in the other namespace the class path would lead to the container's files.
            MethodHandles.lookup().ensureInitialized(MountFailure.class);
            var state = Libc.state(arena);
            long empty = arena.allocateFrom("").address();
            long from = arena.allocateFrom(source.toString()).address();
            var to = arena.allocateFrom(target);
            var process = arena.allocateFrom("/proc/" + pid + "/ns/mnt");
            // struct mount_attr: to set, to clear, propagation, user namespace.
            var attributes = arena.allocateFrom(JAVA_LONG, readOnly ? Mounts.READ_ONLY : 0, 0, Mounts.PRIVATE, 0);
            long tree = call(state, OPEN_TREE, AT_FDCWD, from, OPEN_TREE_CLONE | O_CLOEXEC, 0, 0);
            int namespace = tree < 0 ? -1 : (int) OPEN.invokeExact(state, process, O_CLOEXEC);
            long size = attributes.byteSize();
            try {
                boolean done = namespace >= 0
                        && call(state, MOUNT_SETATTR, tree, empty, AT_EMPTY_PATH, attributes.address(), size) == 0
                        && (int) UNSHARE.invokeExact(state, CLONE_FS) == 0
                        && (int) SETNS.invokeExact(state, namespace, CLONE_NEWNS) == 0
                        // Nothing can be mounted on top of a deleted file, so the old mount must go first.
                        && ((int) UNMOUNT.invokeExact(state, to, MNT_DETACH) == 0 || Libc.errno(state) == Mounts.EINVAL)
                        && call(
                                        state,
                                        MOVE_MOUNT,
                                        tree,
                                        empty,
                                        AT_FDCWD,
                                        to.address(),
                                        MOVE_MOUNT_F_EMPTY_PATH | MOVE_MOUNT_T_SYMLINKS)
                                == 0;
                if (!done) {
                    throw Libc.failure("could not mount " + source + " on " + target, state);
                }
                return true;
            } finally {
                int _ = (int) CLOSE.invokeExact(state, (int) tree);
                int _ = (int) CLOSE.invokeExact(state, namespace);
            }
        } catch (Throwable e) {
            throw Libc.unchecked(e);
        }
    }

    /** Binds a path, without the mounts below it, so that its owners are mapped as in the given user namespace. */
    static void withMappedIds(Path source, Path target, Path userNamespace) {
        try (var arena = Arena.ofConfined()) {
            var state = Libc.state(arena);
            long empty = arena.allocateFrom("").address();
            long from = arena.allocateFrom(source.toString()).address();
            long to = arena.allocateFrom(target.toString()).address();
            long tree = call(state, OPEN_TREE, AT_FDCWD, from, OPEN_TREE_CLONE | O_CLOEXEC, 0, 0);
            int users = tree < 0
                    ? -1
                    : (int) OPEN.invokeExact(state, arena.allocateFrom(userNamespace.toString()), O_CLOEXEC);
            var attributes = arena.allocateFrom(JAVA_LONG, MOUNT_ATTR_IDMAP, 0, Mounts.PRIVATE, users);
            try {
                if (users < 0
                        || call(
                                        state,
                                        MOUNT_SETATTR,
                                        tree,
                                        empty,
                                        AT_EMPTY_PATH,
                                        attributes.address(),
                                        attributes.byteSize())
                                != 0
                        || call(state, MOVE_MOUNT, tree, empty, AT_FDCWD, to, MOVE_MOUNT_F_EMPTY_PATH) != 0) {
                    throw Libc.failure("could not mount " + source + " with mapped ids", state);
                }
            } finally {
                int _ = (int) CLOSE.invokeExact(state, (int) tree);
                int _ = (int) CLOSE.invokeExact(state, users);
            }
        } catch (Throwable e) {
            throw Libc.unchecked(e);
        }
    }

    private static long call(MemorySegment state, long number, long a, long b, long c, long d, long e)
            throws Throwable {
        return (long) SYSCALL.invokeExact(state, number, a, b, c, d, e);
    }
}

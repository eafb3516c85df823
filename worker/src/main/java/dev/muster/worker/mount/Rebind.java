package dev.muster.worker.mount;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.nio.file.Path;
import java.time.Duration;

/** Replaces a bind mount in a running container. Stateless; any thread. */
@SuppressWarnings("restricted")
public final class Rebind {
    /** Numbers of system calls on amd64. Older C libraries have no functions for the last three. */
    private static final long CLOSE = 3;

    private static final long UMOUNT2 = 166;
    private static final long OPENAT = 257;
    private static final long UNSHARE = 272;
    private static final long SETNS = 308;
    private static final long OPEN_TREE = 428;
    private static final long MOVE_MOUNT = 429;
    private static final long MOUNT_SETATTR = 442;

    /** linux/fcntl.h, linux/sched.h and linux/mount.h. */
    private static final long AT_FDCWD = -100;

    private static final long AT_EMPTY_PATH = 0x1000;
    private static final long O_CLOEXEC = 0x80000;
    private static final long CLONE_FS = 0x200;
    private static final long CLONE_NEWNS = 0x20000;
    private static final long MNT_DETACH = 2;
    private static final long OPEN_TREE_CLONE = 1;
    private static final long MOVE_MOUNT_F_EMPTY_PATH = 0x04;
    private static final long MOVE_MOUNT_T_SYMLINKS = 0x10;

    private static final MethodHandle SYSCALL = Libc.handle(
            "syscall",
            FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
            Linker.Option.firstVariadicArg(1));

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
            long to = arena.allocateFrom(target).address();
            long process = arena.allocateFrom("/proc/" + pid + "/ns/mnt").address();
            // struct mount_attr: to set, to clear, propagation, user namespace.
            var attributes = arena.allocateFrom(JAVA_LONG, readOnly ? Mounts.READ_ONLY : 0, 0, Mounts.PRIVATE, 0);
            long tree = call(state, OPEN_TREE, AT_FDCWD, from, OPEN_TREE_CLONE | O_CLOEXEC, 0, 0);
            long namespace = tree < 0 ? -1 : call(state, OPENAT, AT_FDCWD, process, O_CLOEXEC, 0, 0);
            long size = attributes.byteSize();
            try {
                boolean done = namespace >= 0
                        && call(state, MOUNT_SETATTR, tree, empty, AT_EMPTY_PATH, attributes.address(), size) == 0
                        && call(state, UNSHARE, CLONE_FS, 0, 0, 0, 0) == 0
                        && call(state, SETNS, namespace, CLONE_NEWNS, 0, 0, 0) == 0
                        // Nothing can be mounted on top of a deleted file, so the old mount must go first.
                        && (call(state, UMOUNT2, to, MNT_DETACH, 0, 0, 0) == 0 || Libc.errno(state) == Mounts.EINVAL)
                        && call(
                                        state,
                                        MOVE_MOUNT,
                                        tree,
                                        empty,
                                        AT_FDCWD,
                                        to,
                                        MOVE_MOUNT_F_EMPTY_PATH | MOVE_MOUNT_T_SYMLINKS)
                                == 0;
                if (!done) {
                    throw Libc.failure("could not mount " + source + " on " + target, state);
                }
                return true;
            } finally {
                call(state, CLOSE, tree, 0, 0, 0, 0);
                call(state, CLOSE, namespace, 0, 0, 0, 0);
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

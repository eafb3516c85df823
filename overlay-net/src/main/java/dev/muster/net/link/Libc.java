package dev.muster.net.link;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;

/**
 * The boundary to the C library: the few system calls that Java has no API for. Stateless, thread-safe. Calls that
 * change the calling thread ({@link #setns}, {@link #unshare}) belong on a platform thread that ends soon after.
 */
@SuppressWarnings("restricted") // native access is what this class is for; the launcher enables it
final class Libc {
    static final int CLONE_NEWNET = 0x40000000;
    static final int MS_BIND = 4096;
    static final int MS_REC = 16384;
    static final int MS_SHARED = 1 << 20;
    static final int MNT_DETACH = 2;
    static final int O_CLOEXEC = 0x80000;

    private static final long BPF_ON_AMD64 = 321;
    private static final long BPF_ON_ARM64 = 280;

    private static final Linker LINKER = Linker.nativeLinker();
    private static final StructLayout CAPTURED = Linker.Option.captureStateLayout();
    private static final VarHandle ERRNO = CAPTURED.varHandle(MemoryLayout.PathElement.groupElement("errno"));

    private static final MethodHandle SOCKET = handle("socket", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT);
    private static final MethodHandle SETSOCKOPT =
            handle("setsockopt", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle GETSOCKOPT =
            handle("getsockopt", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, ADDRESS);
    private static final MethodHandle SEND = handle("send", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT);
    private static final MethodHandle SENDTO =
            handle("sendto", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle RECV = handle("recv", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT);
    // The third argument is variadic; x86-64 and aarch64 Linux pass it like a fixed one.
    private static final MethodHandle OPEN = handle("open", JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT);
    private static final MethodHandle CLOSE = handle("close", JAVA_INT, JAVA_INT);
    private static final MethodHandle SETNS = handle("setns", JAVA_INT, JAVA_INT, JAVA_INT);
    private static final MethodHandle UNSHARE = handle("unshare", JAVA_INT, JAVA_INT);
    private static final MethodHandle MOUNT = handle("mount", JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS);
    private static final MethodHandle UMOUNT2 = handle("umount2", JAVA_INT, ADDRESS, JAVA_INT);
    // Variadic like open. The C library has no function for bpf(2).
    private static final MethodHandle SYSCALL = handle("syscall", JAVA_LONG, JAVA_LONG, JAVA_LONG, ADDRESS, JAVA_LONG);
    private static final MethodHandle STRERROR = LINKER.downcallHandle(
            LINKER.defaultLookup().findOrThrow("strerror"), FunctionDescriptor.of(ADDRESS, JAVA_INT));

    private Libc() {}

    static int socket(int domain, int type, int protocol) {
        return checked("socket", (_, state) -> (int) SOCKET.invokeExact(state, domain, type, protocol));
    }

    static void setSocketOption(int fd, int level, int option, MemorySegment value) {
        int size = (int) value.byteSize();
        checked("setsockopt", (_, state) -> (int) SETSOCKOPT.invokeExact(state, fd, level, option, value, size));
    }

    /** Returns the value of a numeric option, or the negated error number. */
    static int socketOption(int fd, int level, int option) {
        return call((arena, state) -> {
            var value = arena.allocate(JAVA_INT);
            int result = (int) GETSOCKOPT.invokeExact(
                    state, fd, level, option, value, arena.allocateFrom(JAVA_INT, Integer.BYTES));
            return result < 0 ? result : value.get(JAVA_INT, 0);
        });
    }

    static void send(int fd, MemorySegment message) {
        checked("send", (_, state) -> (long) SEND.invokeExact(state, fd, message, message.byteSize(), 0));
    }

    /** False if the packet could not be sent. */
    static boolean sendTo(int fd, MemorySegment message, MemorySegment address) {
        int size = (int) address.byteSize();
        return call((_, state) -> (long) SENDTO.invokeExact(state, fd, message, message.byteSize(), 0, address, size))
                >= 0;
    }

    /** Receives a message. Returns its length, which fits {@code buffer}, or the negated error number. */
    static int poll(int fd, MemorySegment buffer) {
        return call((_, state) -> (long) RECV.invokeExact(state, fd, buffer, buffer.byteSize(), 0));
    }

    /** Receives a message and returns its length, which fits {@code buffer}. */
    static int receive(int fd, MemorySegment buffer) {
        while (true) {
            int length = poll(fd, buffer);
            if (length != -Errno.EINTR) {
                return checked("recv", length);
            }
        }
    }

    static int open(String path) {
        return checked("open " + path, (arena, state) ->
                (int) OPEN.invokeExact(state, arena.allocateFrom(path), O_CLOEXEC, 0));
    }

    static void close(int fd) {
        checked("close", (_, state) -> (int) CLOSE.invokeExact(state, fd));
    }

    /** Moves the calling thread into another network namespace. */
    static void setns(int fd) {
        checked("setns", (_, state) -> (int) SETNS.invokeExact(state, fd, CLONE_NEWNET));
    }

    /** Gives the calling thread a network namespace of its own. */
    static void unshare() {
        checked("unshare", (_, state) -> (int) UNSHARE.invokeExact(state, CLONE_NEWNET));
    }

    static void mount(String source, String target, long flags) {
        checked("mount " + target, (arena, state) -> (int) MOUNT.invokeExact(
                state,
                arena.allocateFrom(source),
                arena.allocateFrom(target),
                arena.allocateFrom("none"),
                flags,
                MemorySegment.NULL));
    }

    /** Detaches what is mounted at {@code target} from the tree immediately. */
    static void unmount(String target) {
        checked("umount " + target, (arena, state) ->
                (int) UMOUNT2.invokeExact(state, arena.allocateFrom(target), MNT_DETACH));
    }

    /** Runs a command of bpf(2) that returns a descriptor. */
    static int bpf(String what, int command, MemorySegment attributes) {
        long number = switch (System.getProperty("os.arch", "")) {
            case "amd64" -> BPF_ON_AMD64;
            case "aarch64" -> BPF_ON_ARM64;
            default -> throw new KernelException(what, Errno.EOPNOTSUPP, "unknown CPU architecture");
        };
        return checked(what, (_, state) ->
                (long) SYSCALL.invokeExact(state, number, (long) command, attributes, attributes.byteSize()));
    }

    static String describe(int errno) {
        try {
            return ((MemorySegment) STRERROR.invokeExact(errno))
                    .reinterpret(256)
                    .getString(0);
        } catch (Throwable e) {
            throw rethrown(e);
        }
    }

    /** One call of the library, with an arena for its arguments and a segment that receives errno. */
    private interface Call {
        long run(Arena arena, MemorySegment state) throws Throwable;
    }

    /** Returns the result, or the negated error number. */
    private static int call(Call call) {
        try (var arena = Arena.ofConfined()) {
            var state = arena.allocate(CAPTURED);
            int result = (int) call.run(arena, state);
            return result < 0 ? -(int) ERRNO.get(state, 0L) : result;
        } catch (Throwable e) {
            throw rethrown(e);
        }
    }

    private static int checked(String what, Call call) {
        return checked(what, call(call));
    }

    private static int checked(String what, int result) {
        if (result < 0) {
            throw new KernelException(what, -result, describe(-result));
        }
        return result;
    }

    private static RuntimeException rethrown(Throwable e) {
        if (e instanceof RuntimeException unchecked) {
            return unchecked;
        }
        if (e instanceof Error error) {
            throw error;
        }
        return new IllegalStateException(e);
    }

    private static MethodHandle handle(String name, MemoryLayout result, MemoryLayout... arguments) {
        return LINKER.downcallHandle(
                LINKER.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(result, arguments),
                Linker.Option.captureCallState("errno"));
    }
}

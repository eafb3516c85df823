package dev.muster.worker.runtime.seccomp;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.muster.worker.runtime.RuntimeFailure;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;

/**
 * The boundary to libseccomp, which knows the numbers of system calls on each architecture and writes filters for them.
 * An instance builds one filter, in one thread.
 */
@SuppressWarnings("restricted") // native access is what this class is for; the launcher enables it
final class Libseccomp implements AutoCloseable {
    private static final String LIBRARY_NAME = "libseccomp.so.2";

    private static final Optional<Library> LIBRARY = Library.load();

    /** SCMP_FLTATR_CTL_OPTIMIZE, and its value for a binary tree instead of a linear list of comparisons. */
    private static final int OPTIMIZE = 8;

    private static final int BINARY_TREE = 2;

    private static final int CLOSE_ON_EXEC = 1;

    private static final int EEXIST = 17;

    /** struct scmp_arg_cmp: two ints, two longs. */
    private static final long CONDITION_BYTES = 24;

    private final MemorySegment context;

    /**
     * A condition on a system call's argument.
     *
     * @param argument 0 to 5
     * @param operator a value of enum scmp_compare
     * @param first the value to compare with; for a masked comparison, the mask
     * @param second for a masked comparison, the value to compare with
     */
    record Condition(int argument, int operator, long first, long second) {}

    /** @param defaultAction for calls without a rule, in the kernel's format: action and value in one number */
    Libseccomp(int defaultAction) {
        context = (MemorySegment) call(library().init, defaultAction);
        if (context.equals(MemorySegment.NULL)) {
            throw RuntimeFailure.invalid("libseccomp rejects the seccomp profile's default action");
        }
    }

    /** Whether this host has the library; nothing else here works without it. */
    static boolean available() {
        return LIBRARY.isPresent();
    }

    private static Library library() {
        return LIBRARY.orElseThrow(() -> new IllegalStateException(LIBRARY_NAME + " is not installed"));
    }

    /**
     * The library's number for an architecture.
     *
     * @param name in lower case, such as x86_64
     */
    static int architecture(String name) {
        try (var arena = Arena.ofConfined()) {
            int token = (int) call(library().architecture, arena.allocateFrom(name));
            if (token == 0) {
                throw RuntimeFailure.invalid("the seccomp profile has an unknown architecture: '" + name + "'");
            }
            return token;
        }
    }

    /** The number of a system call; negative if the architecture has none, or the library does not know it. */
    static int number(int architecture, String systemCall) {
        try (var arena = Arena.ofConfined()) {
            return (int) call(library().numberOn, architecture, arena.allocateFrom(systemCall));
        }
    }

    /** Adds another architecture to the filter. This machine's architecture is included from the start. */
    void add(int architecture) {
        int result = (int) call(library().addArchitecture, context, architecture);
        if (result != -EEXIST) {
            check(result, "add an architecture");
        }
    }

    /** A rule for all architectures that have the system call; a name that the library does not know has no effect. */
    void add(int action, String systemCall, List<Condition> conditions) {
        try (var arena = Arena.ofConfined()) {
            int number = (int) call(library().number, arena.allocateFrom(systemCall));
            if (number == -1) {
                return;
            }
            var array = arena.allocate(CONDITION_BYTES * Math.max(1, conditions.size()), Long.BYTES);
            long offset = 0;
            for (Condition each : conditions) {
                array.set(JAVA_INT, offset, each.argument());
                array.set(JAVA_INT, offset + 4, each.operator());
                array.set(JAVA_LONG, offset + 8, each.first());
                array.set(JAVA_LONG, offset + 16, each.second());
                offset += CONDITION_BYTES;
            }
            int result = (int) call(library().addRule, context, action, number, conditions.size(), array);
            check(result, "add a rule for " + systemCall);
        }
    }

    /** The program: an array of struct sock_filter in this machine's byte order. */
    byte[] export() {
        try (var arena = Arena.ofConfined()) {
            // Libraries before 2.5 do not know the tree; their filters have the same effect, but are slower.
            call(library().setAttribute, context, OPTIMIZE, BINARY_TREE);
            int file = (int) call(library().memoryFile, arena.allocateFrom("seccomp"), CLOSE_ON_EXEC);
            check(file, "open a file in memory");
            try {
                check((int) call(library().export, context, file), "write its filter");
                return Files.readAllBytes(Path.of("/proc/self/fd/" + file));
            } finally {
                call(library().closeFile, file);
            }
        } catch (IOException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    private static void check(int result, String what) {
        if (result < 0) {
            throw RuntimeFailure.invalid(
                    "a seccomp filter cannot be created: libseccomp could not " + what + " (error " + -result + ")");
        }
    }

    @Override
    public void close() {
        call(library().release, context);
    }

    private static Object call(MethodHandle function, Object... arguments) {
        try {
            return function.invokeWithArguments(arguments);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    private record Library(
            MethodHandle init,
            MethodHandle release,
            MethodHandle architecture,
            MethodHandle addArchitecture,
            MethodHandle number,
            MethodHandle numberOn,
            MethodHandle addRule,
            MethodHandle setAttribute,
            MethodHandle export,
            MethodHandle memoryFile,
            MethodHandle closeFile) {
        static Optional<Library> load() {
            try {
                return Optional.of(of(SymbolLookup.libraryLookup(LIBRARY_NAME, Arena.global())));
            } catch (IllegalArgumentException | NoSuchElementException e) {
                return Optional.empty();
            }
        }

        private static Library of(SymbolLookup symbols) {
            var libc = Linker.nativeLinker().defaultLookup();
            return new Library(
                    handle(symbols, "seccomp_init", FunctionDescriptor.of(ADDRESS, JAVA_INT)),
                    handle(symbols, "seccomp_release", FunctionDescriptor.ofVoid(ADDRESS)),
                    handle(symbols, "seccomp_arch_resolve_name", FunctionDescriptor.of(JAVA_INT, ADDRESS)),
                    handle(symbols, "seccomp_arch_add", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT)),
                    handle(symbols, "seccomp_syscall_resolve_name", FunctionDescriptor.of(JAVA_INT, ADDRESS)),
                    handle(
                            symbols,
                            "seccomp_syscall_resolve_name_arch",
                            FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS)),
                    handle(
                            symbols,
                            "seccomp_rule_add_array",
                            FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS)),
                    handle(symbols, "seccomp_attr_set", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT)),
                    handle(symbols, "seccomp_export_bpf", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT)),
                    handle(libc, "memfd_create", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT)),
                    handle(libc, "close", FunctionDescriptor.of(JAVA_INT, JAVA_INT)));
        }

        private static MethodHandle handle(SymbolLookup symbols, String name, FunctionDescriptor shape) {
            return Linker.nativeLinker().downcallHandle(symbols.findOrThrow(name), shape);
        }
    }
}

package dev.muster.net.lb;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import dev.muster.net.link.NetlinkSocket;
import dev.muster.net.link.NetworkNamespace;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The boundary to libnftables: one context, bound permanently to the network namespace of the thread that opened it.
 * Thread-safe. The library does not promise thread safety, so all contexts of the process share one lock; a transaction
 * takes about a millisecond.
 *
 * <p>The library waits with select(2), which aborts the process if its socket has the number 1024 or higher. So a
 * context uses the library only if its socket is known to be lower, and {@link NftProgram} otherwise.
 */
@SuppressWarnings("restricted") // native access is what this class is for; the launcher enables it
public final class Nftables implements AutoCloseable {
    private static final ReentrantLock LIBRARY = new ReentrantLock();
    private static final String LIBRARY_NAME = "libnftables.so.1";
    private static final int OUTPUT_HANDLE = 1 << 3;

    /** Another thread rarely opens or closes a descriptor at the same moment, and an attempt is much cheaper than nft. */
    private static final int ATTEMPTS = 20;

    private final Library library;
    private final @Nullable NftProgram program;
    private MemorySegment context;
    private volatile boolean listsHandles;

    private Nftables(Library library, MemorySegment context, @Nullable NftProgram program) {
        this.library = library;
        this.context = context;
        this.program = program;
    }

    /** Why the library cannot be used; absent: it can. */
    public static Optional<String> unavailable() {
        return Optional.ofNullable(Holder.PROBLEM);
    }

    /** Opens a context in the namespace of the calling thread. */
    public static Nftables open() {
        var library = Holder.LIBRARY;
        if (library == null) {
            throw new NftablesException(LIBRARY_NAME + " cannot be loaded (" + Holder.PROBLEM + "): install nftables");
        }
        for (int i = 0; i < ATTEMPTS; i++) {
            var opened = locked(() -> NetlinkSocket.openSelectable(() -> create(library), Nftables::close));
            if (opened.isPresent()) {
                return opened.get();
            }
        }
        return new Nftables(library, MemorySegment.NULL, new NftProgram());
    }

    private static Nftables create(Library library) {
        return locked(() -> {
            var context = (MemorySegment) library.open.invokeExact(0);
            if (context.equals(MemorySegment.NULL)) {
                throw new NftablesException("nftables cannot create a context");
            }
            if ((int) library.bufferOutput.invokeExact(context) != 0
                    || (int) library.bufferError.invokeExact(context) != 0) {
                throw new NftablesException("nftables cannot buffer its output");
            }
            return new Nftables(library, context, null);
        });
    }

    /** Like {@link #run}, with a context of its own. */
    public static String runIn(NetworkNamespace namespace, String commands) {
        return namespace.call(() -> {
            try (var nftables = open()) {
                return nftables.run(commands);
            }
        });
    }

    /**
     * Carries out commands as one transaction.
     *
     * @return the output of the commands
     * @throws NftablesException if one is refused; then none is in force
     */
    public String run(String commands) {
        if (program != null) {
            return program.run(commands, listsHandles);
        }
        return locked(() -> {
            if (context.equals(MemorySegment.NULL)) {
                throw new IllegalStateException("nftables context is closed");
            }
            library.outputFlags.invokeExact(context, listsHandles ? OUTPUT_HANDLE : 0);
            try (var arena = Arena.ofConfined()) {
                int result = (int) library.run.invokeExact(context, arena.allocateFrom(commands));
                var errors = text((MemorySegment) library.errors.invokeExact(context));
                var output = text((MemorySegment) library.output.invokeExact(context));
                if (result != 0) {
                    throw NftablesException.of(errors);
                }
                return output;
            }
        });
    }

    /** From now on, listings have each rule's handle. */
    void listHandles() {
        listsHandles = true;
    }

    /** Whether one socket lasts until {@link #close}. A table with the flag {@code owner} ends with its socket. */
    boolean keepsSocket() {
        return program == null;
    }

    @Override
    public void close() {
        if (program != null) {
            program.close();
        }
        locked(() -> {
            if (!context.equals(MemorySegment.NULL)) {
                library.close.invokeExact(context);
                context = MemorySegment.NULL;
            }
            return true;
        });
    }

    private static String text(MemorySegment pointer) {
        return pointer.equals(MemorySegment.NULL)
                ? ""
                : pointer.reinterpret(Long.MAX_VALUE).getString(0);
    }

    private interface Calls<T> {
        T run() throws Throwable;
    }

    private static <T> T locked(Calls<T> calls) {
        LIBRARY.lock();
        try {
            return calls.run();
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        } finally {
            LIBRARY.unlock();
        }
    }

    private record Library(
            MethodHandle open,
            MethodHandle close,
            MethodHandle bufferOutput,
            MethodHandle bufferError,
            MethodHandle run,
            MethodHandle output,
            MethodHandle errors,
            MethodHandle outputFlags) {
        static Library load() {
            var symbols = SymbolLookup.libraryLookup(LIBRARY_NAME, Arena.global());
            return new Library(
                    handle(symbols, "nft_ctx_new", FunctionDescriptor.of(ADDRESS, JAVA_INT)),
                    handle(symbols, "nft_ctx_free", FunctionDescriptor.ofVoid(ADDRESS)),
                    handle(symbols, "nft_ctx_buffer_output", FunctionDescriptor.of(JAVA_INT, ADDRESS)),
                    handle(symbols, "nft_ctx_buffer_error", FunctionDescriptor.of(JAVA_INT, ADDRESS)),
                    handle(symbols, "nft_run_cmd_from_buffer", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS)),
                    handle(symbols, "nft_ctx_get_output_buffer", FunctionDescriptor.of(ADDRESS, ADDRESS)),
                    handle(symbols, "nft_ctx_get_error_buffer", FunctionDescriptor.of(ADDRESS, ADDRESS)),
                    handle(symbols, "nft_ctx_output_set_flags", FunctionDescriptor.ofVoid(ADDRESS, JAVA_INT)));
        }

        private static MethodHandle handle(SymbolLookup symbols, String name, FunctionDescriptor shape) {
            return Linker.nativeLinker().downcallHandle(symbols.findOrThrow(name), shape);
        }
    }

    /**
     * Loads the library at its first use. If it is missing, the result is an error message instead of a failed class
     * initialization.
     */
    private static final class Holder {
        static final @Nullable Library LIBRARY;
        static final @Nullable String PROBLEM;

        static {
            @Nullable Library library = null;
            @Nullable String problem = null;
            try {
                library = Library.load();
            } catch (IllegalArgumentException | NoSuchElementException e) {
                problem = String.valueOf(e.getMessage());
            }
            LIBRARY = library;
            PROBLEM = problem;
        }

        private Holder() {}
    }
}

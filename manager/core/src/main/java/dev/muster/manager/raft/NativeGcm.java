package dev.muster.manager.raft;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.crypto.AEADBadTagException;

/**
 * AES-256-GCM through OpenSSL's libcrypto; this class is the boundary to that library. The daemon's JVM has no
 * optimizing compiler, and Java uses the processor's instructions for AES only through that compiler. Without them a
 * megabyte takes a tenth of a second, and a state of hundreds of megabytes takes minutes. Any thread.
 */
@SuppressWarnings("restricted") // native access is what this class is for; the launcher enables it
final class NativeGcm {
    /**
     * Below this size Java's own cipher is quick enough, and a manager with a small state need not load the library.
     */
    static final int MIN_BYTES = 16 * 1024;

    private static final System.Logger LOG = System.getLogger(NativeGcm.class.getName());
    private static final String LIBRARY = "libcrypto.so.3";
    private static final int TAG_BYTES = 16;

    /** From openssl/evp.h. */
    private static final int GET_TAG = 0x10;

    private static final int SET_TAG = 0x11;

    /**
     * Bytes on the heap are pinned while the library works on them; for a piece of this size, a fraction of a
     * millisecond.
     */
    private static final int PIECE_BYTES = 256 * 1024;

    private final MethodHandle create;
    private final MethodHandle free;
    private final MethodHandle init;
    private final MethodHandle update;
    private final MethodHandle finish;
    private final MethodHandle control;
    private final MemorySegment cipher;

    private NativeGcm(SymbolLookup library) throws Throwable {
        create = handle(library, "EVP_CIPHER_CTX_new", FunctionDescriptor.of(ADDRESS));
        free = handle(library, "EVP_CIPHER_CTX_free", FunctionDescriptor.ofVoid(ADDRESS));
        init = handle(
                library, "EVP_CipherInit_ex", returningInt(ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS, JAVA_INT));
        update = handle(
                library,
                "EVP_CipherUpdate",
                returningInt(ADDRESS, ADDRESS, ADDRESS, ADDRESS, JAVA_INT),
                Linker.Option.critical(true));
        finish = handle(library, "EVP_CipherFinal_ex", returningInt(ADDRESS, ADDRESS, ADDRESS));
        control = handle(library, "EVP_CIPHER_CTX_ctrl", returningInt(ADDRESS, JAVA_INT, JAVA_INT, ADDRESS));
        cipher = (MemorySegment) handle(library, "EVP_aes_256_gcm", FunctionDescriptor.of(ADDRESS))
                .invokeExact();
    }

    private static FunctionDescriptor returningInt(MemoryLayout... arguments) {
        return FunctionDescriptor.of(JAVA_INT, arguments);
    }

    private static MethodHandle handle(
            SymbolLookup library, String name, FunctionDescriptor type, Linker.Option... options) {
        return Linker.nativeLinker().downcallHandle(library.findOrThrow(name), type, options);
    }

    /** Loaded when it is first asked for. */
    private static final class Loaded {
        private static final Optional<NativeGcm> LIBCRYPTO = load();

        private static Optional<NativeGcm> load() {
            try {
                return Optional.of(new NativeGcm(SymbolLookup.libraryLookup(LIBRARY, Arena.global())));
            } catch (Throwable e) {
                LOG.log(INFO, "without {0} a large state is sealed slowly: {1}", LIBRARY, e);
                return Optional.empty();
            }
        }
    }

    /** Empty on a host without the library. */
    static Optional<NativeGcm> find() {
        return Loaded.LIBCRYPTO;
    }

    /**
     * The encrypted bytes followed by the tag, in the format of Java's cipher.
     *
     * @param associatedData additional data that is authenticated with them
     */
    byte[] seal(byte[] key, byte[] nonce, byte[] associatedData, byte[] plain) throws GeneralSecurityException {
        var sealed = new byte[plain.length + TAG_BYTES];
        run(key, nonce, associatedData, plain, plain.length, sealed, true);
        return sealed;
    }

    /**
     * Decrypts the result of {@code seal}.
     *
     * @throws AEADBadTagException if any of the input was changed
     */
    byte[] open(byte[] key, byte[] nonce, byte[] associatedData, byte[] sealed) throws GeneralSecurityException {
        if (sealed.length < TAG_BYTES) {
            throw new AEADBadTagException("too short for a tag");
        }
        var plain = new byte[sealed.length - TAG_BYTES];
        run(key, nonce, associatedData, sealed, plain.length, plain, false);
        return plain;
    }

    private void run(byte[] key, byte[] nonce, byte[] associatedData, byte[] from, int length, byte[] to, boolean seal)
            throws GeneralSecurityException {
        try (var arena = Arena.ofConfined()) {
            var secret = arena.allocateFrom(JAVA_BYTE, key);
            var context = (MemorySegment) create.invokeExact();
            try {
                var none = MemorySegment.NULL;
                check((int) init.invokeExact(
                        context, cipher, none, secret, arena.allocateFrom(JAVA_BYTE, nonce), seal ? 1 : 0));
                var written = arena.allocate(JAVA_INT);
                check((int) update.invokeExact(
                        context, none, written, MemorySegment.ofArray(associatedData), associatedData.length));
                for (int at = 0; at < length; at += PIECE_BYTES) {
                    int piece = Math.min(PIECE_BYTES, length - at);
                    check((int) update.invokeExact(
                            context,
                            MemorySegment.ofArray(to).asSlice(at, piece),
                            written,
                            MemorySegment.ofArray(from).asSlice(at, piece),
                            piece));
                }
                var tag = arena.allocate(TAG_BYTES);
                if (seal) {
                    check((int) finish.invokeExact(context, tag, written));
                    check((int) control.invokeExact(context, GET_TAG, TAG_BYTES, tag));
                    MemorySegment.copy(tag, JAVA_BYTE, 0, to, length, TAG_BYTES);
                } else {
                    MemorySegment.copy(from, length, tag, JAVA_BYTE, 0, TAG_BYTES);
                    check((int) control.invokeExact(context, SET_TAG, TAG_BYTES, tag));
                    if ((int) finish.invokeExact(context, tag, written) != 1) {
                        throw new AEADBadTagException("the tag does not match");
                    }
                }
            } finally {
                secret.fill((byte) 0);
                free.invokeExact(context);
            }
        } catch (GeneralSecurityException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("a call of " + LIBRARY + " failed", e);
        }
    }

    private static void check(int result) {
        if (result != 1) {
            throw new IllegalStateException(LIBRARY + " refuses AES-256-GCM");
        }
    }
}

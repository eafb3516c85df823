package dev.muster.manager.control.sops;

import com.google.protobuf.ByteString;
import dev.muster.api.DecryptFileRequest;
import dev.muster.api.DecryptFileResponse;
import dev.muster.api.Secret;
import dev.muster.host.Program;
import dev.muster.host.ProgramFailure;
import dev.muster.host.SearchPath;
import dev.muster.host.SizeText;
import dev.muster.host.Tool;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.state.ClusterState;
import dev.muster.stack.document.SopsFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Decrypts files with the program sops. It runs isolated, because a file can name key servers, and gets its data through pipes.
 * Its errors may quote decrypted values, so none is passed on. Blocks; any thread.
 */
public final class Sops {
    private static final String DAMAGED = "it is damaged, or was changed without sops: restore it, or encrypt it again";
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** sops's exit code if no key opens the file. */
    private static final int NO_KEY = 128;

    private final SearchPath path;
    private final Semaphore turns = new Semaphore(4, true);

    /** @param environment the daemon's, for its PATH */
    public Sops(Map<String, String> environment) {
        this.path = SearchPath.of(environment);
    }

    /**
     * Decrypts a file of a stack, with the newest of its keys that the file names.
     *
     * @throws IOException with the reason and the remedy, for a message that begins with the file's name
     */
    public DecryptFileResponse decrypt(ClusterState state, DecryptFileRequest request) throws IOException {
        if (request.getContent().size() > SopsFile.MAX_BYTES) {
            throw new IOException("it is larger than " + SizeText.of(SopsFile.MAX_BYTES));
        }
        var file = SopsFile.of(request.getContent().toByteArray())
                .orElseThrow(() -> new IOException("it is not encrypted with SOPS"));
        var format = file.format(request.getPath())
                .orElseThrow(
                        () -> new IOException(
                                "it has encrypted values, but the metadata of SOPS is missing or cut off: restore it, or encrypt it again"));
        var keys = StackKeys.of(state, request.getName());
        var key = keys.stream()
                .filter(one -> file.isEncryptedFor(one.publicKey()))
                .findFirst();
        if (key.isPresent()) {
            return DecryptFileResponse.newBuilder()
                    .setContent(decrypt(file, format, key.get()))
                    .setPublicKey(key.get().publicKey())
                    .setNewestKey(keys.getFirst().publicKey())
                    .build();
        }
        if (decryptsItself(state, request)) {
            return DecryptFileResponse.newBuilder()
                    .setContent(request.getContent())
                    .build();
        }
        throw new IOException("it is not encrypted for the stack " + request.getName() + ": add "
                + (keys.isEmpty()
                        ? "the key from `muster stack key " + request.getName() + "`"
                        : keys.getFirst().publicKey())
                + " to .sops.yaml, and run `sops updatekeys` on the file");
    }

    /** A secret that is stored encrypted stays so: its containers may decrypt it with a key of their own. */
    private static boolean decryptsItself(ClusterState state, DecryptFileRequest request) {
        return state.secretNamed(request.getSecret())
                .map(Secret::getSpec)
                .filter(spec -> StackCheck.in(request.getName(), spec.getAnnotations()))
                .flatMap(spec -> SopsFile.of(spec.getData().toByteArray()))
                .isPresent();
    }

    private ByteString decrypt(SopsFile file, String format, AgeKey key) throws IOException {
        var program = path.find(Tool.SOPS.program());
        int code = 0;
        for (byte[] content : program.isPresent() ? file.contents() : List.<byte[]>of()) {
            var output = new ByteArrayOutputStream();
            code = run(
                    new Program(
                                    program.get().toString(),
                                    "--config",
                                    "/dev/null",
                                    "decrypt",
                                    "--input-type",
                                    format,
                                    "--output-type",
                                    format)
                            .environment(Map.of("SOPS_AGE_KEY", key.privateKey()))
                            .input(content),
                    output);
            if (output.size() > SopsFile.MAX_BYTES) {
                throw new IOException("it is larger than " + SizeText.of(SopsFile.MAX_BYTES));
            }
            if (code == 0) {
                return ByteString.copyFrom(output.toByteArray());
            }
        }
        throw new IOException(Tool.SOPS
                .obstacle(path)
                .map(problem -> "it is encrypted, and on the manager that reads it " + problem
                        + ". `muster stack key STACK` names all such managers")
                .orElse(
                        code == NO_KEY
                                ? "the stack's key does not open it: it is damaged, or needs the keys of several key groups"
                                : DAMAGED));
    }

    private int run(Program program, ByteArrayOutputStream output) throws IOException {
        try {
            if (!turns.tryAcquire(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw new IOException("the manager is decrypting too many files: try again");
            }
            try {
                return program.isolate()
                        .timeout(TIMEOUT)
                        .capture(output, SopsFile.MAX_BYTES + 1)
                        .code();
            } finally {
                turns.release();
            }
        } catch (ProgramFailure e) {
            throw new IOException(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("sops was interrupted", e);
        }
    }
}

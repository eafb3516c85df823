package dev.muster.stack;

import com.google.protobuf.ByteString;
import dev.muster.api.DecryptFileRequest;
import dev.muster.api.DecryptFileResponse;
import dev.muster.api.NamedFile;
import dev.muster.stack.document.SopsFile;
import dev.muster.stack.interpolate.DotEnv;
import dev.muster.stack.load.FileReader;
import dev.muster.stack.load.NotDecrypted;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decrypts the env files and the secrets' files of a stack while it is read, each once. Configs stay encrypted, because viewers
 * can read them. Confined to one request.
 */
public final class Decryption {
    /** Decrypts a file. */
    @FunctionalInterface
    public interface Decrypter {
        /** Throws with the reason why this file cannot be decrypted. */
        DecryptFileResponse decrypt(DecryptFileRequest.Builder request) throws IOException;
    }

    private final Decrypter decrypter;
    private final Map<DecryptFileRequest, DecryptFileResponse> decrypted = new HashMap<>();
    private final Map<DecryptFileRequest, NotDecrypted> failed = new HashMap<>();

    public Decryption(Decrypter decrypter) {
        this.decrypter = decrypter;
    }

    /** The same files, decrypted. */
    public FileReader of(FileReader files) {
        return new FileReader() {
            @Override
            public byte[] read(String path, int max) throws IOException {
                return files.read(path, max);
            }

            @Override
            public byte[] envFile(String path, int max) throws IOException {
                return plain("", path, files.envFile(path, SopsFile.MAX_BYTES), max);
            }

            @Override
            public byte[] content(NamedFile.Use use, String object, String path, int max) throws IOException {
                return use == NamedFile.Use.SECRET
                        ? plain(object, path, files.content(use, object, path, SopsFile.MAX_BYTES), max)
                        : files.content(use, object, path, max);
            }
        };
    }

    private byte[] plain(String secret, String path, byte[] stored, int max) throws NotDecrypted {
        Optional<SopsFile> file = SopsFile.of(stored);
        var request = DecryptFileRequest.newBuilder().setSecret(secret).setPath(path);
        byte[] plain = file.isEmpty()
                ? stored
                : decrypt(request.setContent(ByteString.copyFrom(stored)).build(), file.get());
        return Arrays.copyOf(plain, Math.min(plain.length, max + 1));
    }

    private byte[] decrypt(DecryptFileRequest request, SopsFile file) throws NotDecrypted {
        if (!decrypted.containsKey(request) && !failed.containsKey(request)) {
            try {
                decrypted.put(request, decrypter.decrypt(request.toBuilder()));
            } catch (IOException failure) {
                failed.put(request, new NotDecrypted(String.valueOf(failure.getMessage()), file.variables()));
            }
        }
        if (failed.containsKey(request)) {
            throw failed.get(request);
        }
        return Objects.requireNonNull(decrypted.get(request)).getContent().toByteArray();
    }

    /** By path, the public key that has opened the file. */
    Map<String, String> publicKeys() {
        var keys = new TreeMap<String, String>();
        decrypted.forEach((request, response) -> keys.put(request.getPath(), response.getPublicKey()));
        keys.values().removeIf(String::isEmpty);
        return keys;
    }

    List<String> warnings() {
        return decrypted.entrySet().stream()
                .filter(file ->
                        !file.getValue().getPublicKey().equals(file.getValue().getNewestKey()))
                .map(file -> file.getKey().getPath() + ": only an old key of the stack opens it: encrypt it for "
                        + file.getValue().getNewestKey())
                .distinct()
                .sorted()
                .toList();
    }

    /** Why this file could not be decrypted. */
    public Optional<String> failure(String path) {
        return failed.entrySet().stream()
                .filter(file -> file.getKey().getPath().equals(path))
                .map(file -> String.valueOf(file.getValue().getMessage()))
                .findFirst();
    }

    /** The values that each decrypted env file has for these variables. */
    List<Map<String, String>> values(Set<String> names) {
        var files = decrypted.entrySet().stream()
                .filter(file -> file.getKey().getSecret().isEmpty())
                .map(file -> DotEnv.values(file.getValue().getContent().toByteArray(), Map.of()))
                .toList();
        files.forEach(values -> values.keySet().retainAll(names));
        return files;
    }
}

package dev.muster.cli.client;

import com.google.protobuf.ByteString;
import dev.muster.cli.command.CommandFailure;
import dev.muster.host.AtomicFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import java.util.List;
import java.util.Set;

/** A directory as Docker's clients expect it in {@code DOCKER_CERT_PATH}: {@code ca.pem}, {@code cert.pem} and {@code key.pem}. */
record CertificateFiles(Path directory) {

    private static final String KEY = "key.pem";
    private static final String CERTIFICATE = "cert.pem";
    private static final String ROOT = "ca.pem";

    /**
     * Generates a key that never leaves this machine. The key is written first, because a certificate is useless
     * without it.
     */
    KeyPair createKey() {
        try {
            AtomicFiles.createDirectories(directory);
            for (String name : List.of(ROOT, CERTIFICATE, KEY)) {
                if (Files.exists(directory.resolve(name))) {
                    throw new CommandFailure(
                            directory.resolve(name) + " already exists: choose another --out directory");
                }
            }
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair keys = generator.generateKeyPair();
            write(KEY, "rw-------", pem(keys.getPrivate()));
            return keys;
        } catch (FileAlreadyExistsException failure) {
            throw new CommandFailure(failure.getMessage() + " is not a directory");
        } catch (IOException failure) {
            throw new CommandFailure("cannot write to " + directory + ": " + failure);
        } catch (GeneralSecurityException failure) {
            throw new IllegalStateException("every Java runtime has this curve", failure);
        }
    }

    private static byte[] pem(PrivateKey key) {
        String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(key.getEncoded());
        return ("-----BEGIN PRIVATE KEY-----\n" + lines + "\n-----END PRIVATE KEY-----\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    void complete(ByteString certificate, ByteString root) {
        try {
            write(CERTIFICATE, "rw-r--r--", certificate.toByteArray());
            write(ROOT, "rw-r--r--", root.toByteArray());
        } catch (IOException failure) {
            throw new CommandFailure("cannot write to " + directory + ": " + failure);
        }
    }

    /** Deletes the key when no certificate will be issued for it. */
    void deleteKey() {
        try {
            Files.deleteIfExists(directory.resolve(KEY));
        } catch (IOException failure) {
            throw new CommandFailure("cannot delete " + directory.resolve(KEY) + ": " + failure);
        }
    }

    private void write(String name, String mode, byte[] content) throws IOException {
        var permissions = AtomicFiles.mode(mode);
        try (var channel = Files.newByteChannel(
                directory.resolve(name),
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                permissions)) {
            channel.write(ByteBuffer.wrap(content));
        }
    }
}

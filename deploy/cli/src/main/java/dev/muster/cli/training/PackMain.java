package dev.muster.cli.training;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;

/**
 * Copies jars for a package for this machine's platform. Their content is not compressed: classes load faster, and the
 * package's own compression finds the data that the jars share. Old classes are upgraded as {@link UpgradeMain} does
 * it. Native libraries become files in the neighbouring directory "native": Netty would unpack them into /tmp, which a
 * hardened host mounts with noexec.
 */
public final class PackMain {

    private static final Pattern NATIVE = Pattern.compile(".*\\.(so|jnilib|dylib|dll)");

    /** The signature files of jars. The start-up cache accepts no class from a signed jar. */
    private static final Pattern SIGNATURE = Pattern.compile("META-INF/[^/]+\\.(SF|RSA|DSA|EC)");

    /** Muster does not use this provider. Netty would start it just because it is present, and load 300 classes. */
    private static final String UNUSED_PROVIDER = "org/bouncycastle/jce/provider/BouncyCastleProvider.class";

    private PackMain() {}

    /**
     * Arguments: the directory to write to, the text that identifies this platform in the names of native libraries,
     * then the jars.
     */
    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        Pattern kept = Pattern.compile(".*" + Pattern.quote(arguments[1]) + "\\.so");
        for (int i = 2; i < arguments.length; i++) {
            Path jar = Path.of(arguments[i]);
            Map<String, byte[]> entries = JarFiles.read(jar);
            for (var entry : entries.entrySet()) {
                if (kept.matcher(entry.getKey()).matches()) {
                    Path libraries = Files.createDirectories(directory.resolveSibling("native"));
                    Files.write(libraries.resolve(Path.of(entry.getKey()).getFileName()), entry.getValue());
                }
            }
            entries.keySet()
                    .removeIf(name -> name.endsWith(UNUSED_PROVIDER)
                            || SIGNATURE.matcher(name).matches()
                            || NATIVE.matcher(name).matches());
            entries.computeIfPresent(JarFile.MANIFEST_NAME, (_, manifest) -> withoutDigests(manifest));
            // Some libraries have empty jars, for tools that look for their names.
            if (entries.keySet().stream().anyMatch(name -> name.endsWith(".class"))) {
                UpgradeMain.upgrade(entries);
                entries.replaceAll(
                        (name, content) -> name.endsWith(".class") ? LocalNames.removedFrom(content) : content);
                JarFiles.write(directory.resolve(jar.getFileName()), entries, ZipEntry.STORED);
            }
        }
    }

    /** A signed jar lists the digest of each of its files. The JVM would keep that list in memory: 6 MB for Bouncy Castle's. */
    private static byte[] withoutDigests(byte[] manifest) {
        try {
            Manifest read = new Manifest(new ByteArrayInputStream(manifest));
            read.getEntries()
                    .values()
                    .forEach(file -> file.keySet()
                            .removeIf(attribute -> attribute.toString().endsWith("-Digest")));
            read.getEntries().values().removeIf(Map::isEmpty);
            ByteArrayOutputStream written = new ByteArrayOutputStream();
            read.write(written);
            return written.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package dev.muster.bench;

import dev.muster.api.image.Architectures;
import dev.muster.tar.TarEntry;
import dev.muster.tar.TarEntry.FileType;
import dev.muster.tar.TarWriter;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * {@code PullImageMain DIRECTORY MEGABYTES SEED} writes an image of {@code bench.sh pull} as an OCI layout: four layers
 * with that size together, when compressed. As in the images of distributions, most files are small, most bytes are in
 * large files, and gzip leaves about two fifths. It has no program.
 */
public final class PullImageMain {
    private static final int LAYERS = 4;
    private static final int FILES_PER_DIRECTORY = 12;

    /** Files are parts of one text of this size. gzip looks back only 32 KB, so it gains nothing from that. */
    private static final int TEXT_BYTES = 16 << 20;

    private PullImageMain() {}

    private record Layer(String descriptor, String diffId) {}

    public static void main(String[] args) throws Exception {
        Path layout = Path.of(args[0]);
        Path blobs = Files.createDirectories(layout.resolve("blobs/sha256"));
        long layerBytes = Long.parseLong(args[1]) * 1_000_000 / LAYERS;
        byte[] text = text(new Random(Long.parseLong(args[2])));
        List<String> descriptors = new ArrayList<>();
        List<String> diffIds = new ArrayList<>();
        try (var threads = Executors.newFixedThreadPool(LAYERS)) {
            List<Future<Layer>> layers = new ArrayList<>();
            for (int i = 1; i <= LAYERS; i++) {
                int number = i;
                layers.add(threads.submit(() -> layer(blobs, number, layerBytes, text)));
            }
            for (Future<Layer> layer : layers) {
                descriptors.add(layer.get().descriptor());
                diffIds.add(layer.get().diffId());
            }
        }
        String config = document(blobs, "config", """
                {"os":"linux","architecture":"%s","config":{},"rootfs":{"type":"layers","diff_ids":%s}}\
                """.formatted(Architectures.ofThisMachine(), diffIds));
        String manifest = document(blobs, "manifest", """
                {"schemaVersion":2,"config":%s,"layers":%s}""".formatted(config, descriptors));
        Files.writeString(layout.resolve("index.json"), "{\"schemaVersion\":2,\"manifests\":[" + manifest + "]}");
        Files.writeString(layout.resolve("oci-layout"), "{\"imageLayoutVersion\":\"1.0.0\"}");
    }

    /** Words of random bytes, a few of which are frequent. */
    private static byte[] text(Random random) {
        byte[][] words = new byte[4096][];
        for (int i = 0; i < words.length; i++) {
            words[i] = new byte[3 + random.nextInt(14)];
            random.nextBytes(words[i]);
        }
        var text = ByteBuffer.allocate(TEXT_BYTES + 16);
        while (text.position() < TEXT_BYTES) {
            text.put(words[(int) Math.pow(words.length, random.nextDouble()) - 1]);
        }
        return text.array();
    }

    private static Layer layer(Path blobs, int number, long bytes, byte[] text)
            throws IOException, NoSuchAlgorithmException {
        var random = new Random(number);
        Path file = blobs.resolve("layer-" + number);
        var diffId = MessageDigest.getInstance("SHA-256");
        try (var out = new DigestOutputStream(fastGzip(Files.newOutputStream(file)), diffId)) {
            var tar = new TarWriter(out);
            tar.add(directory("usr/"), new ByteArrayInputStream(text));
            for (int i = 0; Files.size(file) < bytes; i++) {
                String directory = "usr/package-" + number + "-" + i / FILES_PER_DIRECTORY + "/";
                if (i % FILES_PER_DIRECTORY == 0) {
                    tar.add(directory(directory), new ByteArrayInputStream(text));
                }
                // Log-normal, with a median of 3 KB and a mean of about 40 KB.
                int size = (int) Math.min(TEXT_BYTES / 2.0, 3000 * Math.exp(2.3 * random.nextGaussian()));
                tar.add(
                        TarEntry.file(directory + "file-" + i, size, Instant.EPOCH),
                        new ByteArrayInputStream(text, random.nextInt(TEXT_BYTES / 2), size));
            }
            tar.end();
        }
        return new Layer(
                store(file, "layer.v1.tar+gzip"), "\"sha256:" + HexFormat.of().formatHex(diffId.digest()) + '"');
    }

    private static TarEntry directory(String name) {
        return new TarEntry(name, FileType.DIRECTORY, 0755, 0, 0, 0, Instant.EPOCH, "", 0, 0);
    }

    private static OutputStream fastGzip(OutputStream out) throws IOException {
        var gzip = new GZIPOutputStream(out, 1 << 16) {
            {
                def.setLevel(Deflater.BEST_SPEED);
            }
        };
        return new BufferedOutputStream(gzip, 1 << 16);
    }

    private static String document(Path blobs, String kind, String json) throws IOException, NoSuchAlgorithmException {
        return store(Files.writeString(blobs.resolve(kind), json), kind + ".v1+json");
    }

    /** Names the file by its digest, and returns its descriptor. */
    private static String store(Path file, String type) throws IOException, NoSuchAlgorithmException {
        var digest = MessageDigest.getInstance("SHA-256");
        long size = Files.copy(file, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        String hex = HexFormat.of().formatHex(digest.digest());
        Files.move(file, file.resolveSibling(hex));
        return """
                {"mediaType":"application/vnd.oci.image.%s","digest":"sha256:%s","size":%d}\
                """.formatted(type, hex, size);
    }
}

package dev.muster.cli.share;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.Digests;
import dev.muster.tar.TarEntry;
import dev.muster.tar.TarWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/** Builds an archive of images. JSON is written with single quotes. */
final class TestArchive {

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final TarWriter tar = new TarWriter(bytes);

    /** As the older {@code docker save} writes it. */
    static byte[] saved(String name, byte[]... layers) throws IOException {
        var archive = new TestArchive().file("config.json", config("amd64", layers));
        List<String> files = new ArrayList<>();
        for (int i = 0; i < layers.length; i++) {
            archive.file(i + "/layer.tar", layers[i]);
            files.add("'" + i + "/layer.tar'");
        }
        return archive.file(
                        "manifest.json",
                        json("[{'Config':'config.json','RepoTags':['" + name + "'],'Layers':" + files + "}]"))
                .end();
    }

    static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(UTF_8);
    }

    static byte[] config(String architecture, byte[]... layers) {
        var diffIds = Stream.of(layers).map(layer -> "'" + digest(layer) + "'").toList();
        return json("{'os':'linux','architecture':'" + architecture + "','rootfs':{'diff_ids':" + diffIds + "}}");
    }

    static String digest(byte[] content) {
        return Digests.of(content, "sha256");
    }

    /** Random bytes with so many different values: 256 do not shrink. */
    static byte[] layer(int size, int values) {
        var random = new SplittableRandom(size);
        byte[] layer = new byte[size];
        for (int i = 0; i < size; i++) {
            layer[i] = (byte) random.nextInt(values);
        }
        return layer;
    }

    static byte[] gzip(byte[] content) throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(packed)) {
            out.write(content);
        }
        return packed.toByteArray();
    }

    TestArchive file(String name, byte[] content) throws IOException {
        tar.add(TarEntry.file("./" + name, content.length, Instant.EPOCH), new ByteArrayInputStream(content));
        return this;
    }

    TestArchive link(String name, String target) throws IOException {
        tar.add(
                new TarEntry(name, TarEntry.FileType.SYMBOLIC_LINK, 0777, 0, 0, 0, Instant.EPOCH, target, 0, 0),
                InputStream.nullInputStream());
        return this;
    }

    /** Adds a blob. This and the next two methods return the fields of a descriptor. */
    String blob(String type, byte[] content) throws IOException {
        file("blobs/" + digest(content).replace(':', '/'), content);
        return "'mediaType':'application/vnd.oci.image." + type + "','digest':'" + digest(content) + "'";
    }

    String manifest(byte[] config, String layer) throws IOException {
        return blob(
                "manifest.v1+json",
                json("{'config':{" + blob("config.v1+json", config) + "},'layers':[{" + layer + "}]}"));
    }

    String image(String architecture, byte[] layer) throws IOException {
        return manifest(config(architecture, layer), blob("layer.v1.tar+gzip", gzip(layer)));
    }

    static byte[] index(String... entries) {
        return json("{'manifests':[{" + String.join("},{", entries) + "}]}");
    }

    byte[] layout(String... entries) throws IOException {
        return file("index.json", index(entries)).end();
    }

    byte[] end() throws IOException {
        tar.end();
        return bytes.toByteArray();
    }
}

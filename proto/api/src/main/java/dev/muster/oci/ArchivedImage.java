package dev.muster.oci;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An image in open archives.
 *
 * @param absent the platforms that an index names, but whose files were not saved
 */
public record ArchivedImage(List<Variant> variants, List<String> absent) {

    public static final ArchivedImage EMPTY = new ArchivedImage(List.of(), List.of());

    /** The image for one platform. */
    public record Variant(String platform, ByteString config, List<Layer> layers) {}

    /** A file of an archive, with the digest that it should have when uncompressed. */
    public record Layer(ArchiveReader archive, String file, String diffId) {

        public InputStream open() throws IOException {
            return archive.files().open(file);
        }

        public long size() throws IOException {
            return archive.files().size(file);
        }

        public String shortId() {
            return "%.12s".formatted(diffId.substring(diffId.indexOf(':') + 1));
        }
    }

    /** The platforms of both. Of variants that differ only in their compression, the first is kept. */
    public ArchivedImage plus(ArchivedImage other) {
        Map<ByteString, Variant> all = new LinkedHashMap<>();
        variants.forEach(variant -> all.put(variant.config(), variant));
        other.variants.forEach(variant -> all.putIfAbsent(variant.config(), variant));
        return new ArchivedImage(
                List.copyOf(all.values()),
                Stream.concat(absent.stream(), other.absent.stream()).distinct().toList());
    }

    public List<String> platforms() {
        return variants.stream().map(Variant::platform).toList();
    }

    /** The layers of all platforms, each once. */
    public List<Layer> layers() {
        Map<String, Layer> all = new LinkedHashMap<>();
        variants.forEach(variant -> variant.layers().forEach(layer -> all.putIfAbsent(layer.diffId(), layer)));
        return List.copyOf(all.values());
    }
}

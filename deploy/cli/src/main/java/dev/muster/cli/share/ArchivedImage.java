package dev.muster.cli.share;

import com.google.protobuf.ByteString;
import dev.muster.cli.output.Words;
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
record ArchivedImage(List<Variant> variants, List<String> absent) {

    static final ArchivedImage EMPTY = new ArchivedImage(List.of(), List.of());

    /** The image for one platform. */
    record Variant(String platform, ByteString config, List<Layer> layers) {}

    /** A file of an archive, with the digest that it should have when uncompressed. */
    record Layer(ImageArchive archive, String file, String diffId) {

        InputStream open() throws IOException {
            return archive.files().open(file);
        }

        long size() throws IOException {
            return archive.files().size(file);
        }

        String shortId() {
            return Words.shortId(diffId.substring(diffId.indexOf(':') + 1));
        }
    }

    /** The platforms of both. Of variants that differ only in their compression, the first is kept. */
    ArchivedImage plus(ArchivedImage other) {
        Map<ByteString, Variant> all = new LinkedHashMap<>();
        variants.forEach(variant -> all.put(variant.config(), variant));
        other.variants.forEach(variant -> all.putIfAbsent(variant.config(), variant));
        return new ArchivedImage(
                List.copyOf(all.values()),
                Stream.concat(absent.stream(), other.absent.stream()).distinct().toList());
    }

    List<String> platforms() {
        return variants.stream().map(Variant::platform).toList();
    }

    /** The layers of all platforms, each once. */
    List<Layer> layers() {
        Map<String, Layer> all = new LinkedHashMap<>();
        variants.forEach(variant -> variant.layers().forEach(layer -> all.putIfAbsent(layer.diffId(), layer)));
        return List.copyOf(all.values());
    }
}

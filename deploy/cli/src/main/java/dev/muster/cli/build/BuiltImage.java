package dev.muster.cli.build;

import dev.muster.stack.convert.ImageBuild;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;

/**
 * The result of a build.
 *
 * @param variants by platform
 */
record BuiltImage(ImageBuild build, SortedMap<String, Variant> variants) {

    /**
     * The image for one platform.
     *
     * @param id in the builder's store
     * @param archive has no name in it
     */
    record Variant(String id, Path archive) {}

    List<Path> archives() {
        return variants.values().stream().map(Variant::archive).toList();
    }
}

package dev.muster.oci;

import java.util.Set;
import java.util.stream.Stream;

/** The kinds of documents and layers that images are made of. */
public final class MediaTypes {

    public static final String OCI_INDEX = "application/vnd.oci.image.index.v1+json";
    public static final String OCI_MANIFEST = "application/vnd.oci.image.manifest.v1+json";
    public static final String OCI_CONFIGURATION = "application/vnd.oci.image.config.v1+json";
    public static final String OCI_LAYER = "application/vnd.oci.image.layer.v1.tar";
    public static final String DOCKER_LIST = "application/vnd.docker.distribution.manifest.list.v2+json";
    public static final String DOCKER_MANIFEST = "application/vnd.docker.distribution.manifest.v2+json";
    public static final String DOCKER_LAYER = "application/vnd.docker.image.rootfs.diff.tar";

    /** Layers that some registries do not distribute because of their licence. Others serve them like normal layers. */
    private static final String OCI_RESTRICTED_LAYER = "application/vnd.oci.image.layer.nondistributable.v1.tar";

    private static final String DOCKER_RESTRICTED_LAYER = "application/vnd.docker.image.rootfs.foreign.diff.tar";

    private static final Set<String> CONFIGURATIONS =
            Set.of(OCI_CONFIGURATION, "application/vnd.docker.container.image.v1+json");

    private MediaTypes() {}

    public static boolean isIndex(String type) {
        return type.equals(OCI_INDEX) || type.equals(DOCKER_LIST);
    }

    public static boolean isManifest(String type) {
        return type.equals(OCI_MANIFEST) || type.equals(DOCKER_MANIFEST);
    }

    /** An index or a manifest. */
    public static boolean isDocument(String type) {
        return isIndex(type) || isManifest(type);
    }

    /** A file system layer, compressed or not. */
    public static boolean isLayer(String type) {
        return Stream.of(OCI_LAYER, DOCKER_LAYER, OCI_RESTRICTED_LAYER, DOCKER_RESTRICTED_LAYER)
                .anyMatch(type::startsWith);
    }

    /** Whether this is an image's configuration. Other artifacts in registries have other configuration types. */
    public static boolean isImageConfiguration(String type) {
        return CONFIGURATIONS.contains(type);
    }
}

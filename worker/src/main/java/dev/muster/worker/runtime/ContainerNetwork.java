package dev.muster.worker.runtime;

import java.nio.file.Path;

/** Which network namespace a container lives in. */
public sealed interface ContainerNetwork {

    /** An existing namespace, pinned at a path. */
    record Namespace(Path path) implements ContainerNetwork {}

    /** The namespace of another container, whose settings are not ours to change. */
    record Shared(Path path) implements ContainerNetwork {}

    /** A new namespace with only an unconfigured loopback interface. */
    record Isolated() implements ContainerNetwork {}

    /** The host's namespace. */
    record Host() implements ContainerNetwork {}
}

package dev.muster.data;

import java.util.List;

/** What a service has at {@code /data}. */
enum Kind {
    NAMED,
    /** Only its image's VOLUME. */
    IMAGE,
    ANONYMOUS,
    /** A bind mount of the host's own disk. */
    LOCAL,
    /** A bind mount of a network file system. */
    SHARED,
    /** A volume with {@code o=bind}, of the host's own disk. */
    DEVICE,
    /** A volume that a user has created on one host. Only a stack file can say so. */
    EXTERNAL,

    NONE,
    READONLY,
    SOCKET,
    /** Over its image's VOLUME. */
    TMPFS,
    /** Its image's VOLUME, to which it does not write. */
    UNCHANGED,
    /** A named volume, with three replicas from the beginning. */
    SEVERAL;

    boolean hasImageVolume() {
        return this == IMAGE || this == TMPFS || this == UNCHANGED;
    }

    boolean writesThere() {
        return !List.of(NONE, READONLY, SOCKET, TMPFS, UNCHANGED).contains(this);
    }

    /** Muster's service commands make the same calls as Docker's, and take much longer to start, so the controls omit them. */
    List<Way> ways() {
        return switch (this) {
            case NAMED, IMAGE, ANONYMOUS, LOCAL, SHARED, DEVICE ->
                List.of(Way.MUSTER_SERVICE, Way.MUSTER_STACK, Way.DOCKER_SERVICE);
            case EXTERNAL -> List.of(Way.MUSTER_STACK, Way.DOCKER_STACK);
            case NONE, READONLY, SOCKET, TMPFS, UNCHANGED, SEVERAL -> List.of(Way.MUSTER_STACK, Way.DOCKER_SERVICE);
        };
    }
}

package dev.muster.worker.volume;

import java.nio.file.Path;
import java.util.Map;

/**
 * Keeps volumes somewhere else than in this node's directory. Thread-safe; every call has a time limit. Throws
 * {@link VolumeFailure}: of the kind {@code INVALID} if the driver has refused. With any other kind it is unknown whether
 * the call had an effect.
 */
interface VolumeDriver {
    /** Creates the volume unless the driver has it. */
    void create(String name, Map<String, String> options);

    /** Returns where the content is on this host. Not repeatable: a user's mount needs its unmount first. */
    Path mount(String name, String user);

    void unmount(String name, String user);

    /** Removes the volume if the driver has it. */
    void remove(String name);
}

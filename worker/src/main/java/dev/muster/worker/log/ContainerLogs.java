package dev.muster.worker.log;

import dev.muster.api.Driver;
import dev.muster.worker.log.ship.LogOrigin;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The logs of this node's containers. Boundary. All methods throw {@link LogFailure}.
 */
public interface ContainerLogs extends LogReader, AutoCloseable {

    /**
     * Prepares to receive the streams of a container that is about to be created. Deletes anything left by an earlier
     * attempt with that id.
     *
     * @param driver the default instance (no name) means json-file with its defaults
     * @return the URI for {@code ContainerPlan.logUri}; empty for the driver none
     */
    Optional<String> prepare(String containerId, Driver driver, LogOrigin origin);

    /**
     * Reports why lines do not reach the container's log server, now and at each change; an empty text if there is no
     * problem.
     */
    void watch(String containerId, Consumer<String> problem);

    /** A path that always leads to the file with the newest lines; empty unless the driver is json-file. */
    Optional<Path> file(String containerId);

    /** Deletes the container's log, as soon as its server has all lines. To be called once the container is deleted. */
    void remove(String containerId);

    @Override
    void close();
}

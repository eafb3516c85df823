package dev.muster.worker.runtime;

import dev.muster.api.ContainerSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Runs containers on this node. Boundary: containerd is one implementation, the tests' fake the other, and both pass
 * the same contract test.
 *
 * <p>Every method may be called from any thread and blocks, so call from a virtual thread; concurrency is bounded
 * inside. Containers outlive this object, the process that holds it, and a restart of the runtime itself. Every method
 * throws {@link RuntimeFailure} when the runtime fails.
 */
public interface ContainerRuntime extends AutoCloseable {

    /**
     * Prepares everything but the start: root file system, spec, and the process up to its exec, so that {@link #start}
     * is one quick step. The remains of an interrupted attempt with the same id are removed first; a container of that
     * id that already runs is refused with {@link RuntimeFailure.Kind#ALREADY_EXISTS}.
     */
    void create(ContainerPlan plan);

    /** Fails as {@link #create} would if the image lacks the spec's user or groups, or the host its devices. Leaves nothing. */
    void check(ImageHandle image, ContainerSpec spec);

    /**
     * Starts a created container and returns the process id of its first process. If it is already running, returns the
     * same id.
     */
    int start(String containerId);

    /**
     * Sends a signal to the first process, or with {@code everyProcess} to all processes of the container. False if
     * nothing is left to signal: the container has ended, or is gone.
     */
    boolean kill(String containerId, int signal, boolean everyProcess);

    /**
     * Waits until the container has ended, for at most {@code atMost}; empty after that timeout. Works for containers
     * that ended before the call, and across restarts of the runtime. A container whose end was not observed (the host
     * was restarted) ends with {@link ContainerExit#LOST}.
     *
     * @throws RuntimeFailure NOT_FOUND if there is no such container
     */
    Optional<ContainerExit> await(String containerId, Duration atMost) throws InterruptedException;

    /** Removes the container and its root file system, and kills its processes. A missing container is not an error. */
    void delete(String containerId);

    /**
     * Runs a command inside a running container, waits for its end and returns its exit code and the first part of its
     * output. The command is killed at its timeout, or when the calling thread is interrupted.
     */
    ExecResult exec(String containerId, ExecPlan plan) throws InterruptedException;

    /**
     * Starts a command inside a running container and leaves its streams to the caller, who must close it.
     *
     * @param withInput if false, the command gets no input
     * @throws RuntimeFailure INVALID if it cannot be started, as with a command that is not in the image
     */
    RunningCommand begin(String containerId, ExecCommand command, boolean withInput) throws InterruptedException;

    /** All containers that Muster created in this node's runtime, running or not. */
    List<ContainerSummary> list();

    Optional<ContainerSummary> find(String containerId);

    /** The container's current resource usage; empty unless it is running. */
    Optional<ContainerStats> stats(String containerId);

    /** The host process ids of the container's processes; empty unless it is running. */
    List<Integer> processes(String containerId);

    /** Resizes the terminal of a running container that has one. */
    void resize(String containerId, ExecCommand.Screen screen);

    /** The location of the container's files on this host, without its mounts. */
    ContainerDisk disk(String containerId);

    /** Measures the container's files, which takes a moment. */
    ContainerDisk.Size size(String containerId);

    /** Freezes all processes of a running container. */
    void pause(String containerId);

    /**
     * Pauses a container for a few seconds. New commands wait meanwhile. The pause ends if this process ends.
     * {@link #resume} must follow, also if this call fails.
     */
    default void freeze(String containerId) {
        pause(containerId);
    }

    /** Undoes {@link #pause}. */
    void resume(String containerId);

    /** Closes the connection. Containers keep running. */
    @Override
    void close();
}

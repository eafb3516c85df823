package dev.muster.worker.runtime.containerd;

import dev.muster.api.ContainerLimits;
import dev.muster.api.StandaloneSpec;
import dev.muster.worker.device.CdiDirectories;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.runtime.oci.HostFeatures;
import dev.muster.worker.runtime.oci.OciResources;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The operations for containers that outlive their processes and run again: on their files, their input and their
 * changeable limits. Thread safe.
 */
public final class RestartableContainers {
    private final ContainerDisks disks;
    private final ContainerTasks tasks;
    private final InputPipes inputs;
    private final HostFeatures host;
    private final CdiDirectories cdi;
    private final Consumer<String> release;

    RestartableContainers(
            ContainerDisks disks,
            ContainerTasks tasks,
            InputPipes inputs,
            HostFeatures host,
            CdiDirectories cdi,
            Consumer<String> release) {
        this.disks = disks;
        this.tasks = tasks;
        this.inputs = inputs;
        this.host = host;
        this.cdi = cdi;
        this.release = release;
    }

    public boolean hasCgroup2() {
        return host.cgroup2();
    }

    /** Names the limits of the spec that this host cannot enforce. */
    public List<String> limitWarnings(StandaloneSpec spec) {
        return OciResources.warnings(spec, host);
    }

    /** Says if the spec leaves open which vendor's GPU the container gets. */
    public List<String> deviceWarnings(StandaloneSpec spec) {
        return cdi.warning(spec.getContainer().getDeviceRequestsList()).stream().toList();
    }

    public void makeFiles(String containerId, ImageHandle image) {
        disks.keep(containerId, image);
    }

    /** Removes everything of the container except its files, and kills its remaining processes. */
    public void release(String containerId) {
        release.accept(containerId);
    }

    public void limit(String containerId, ContainerLimits limits) {
        tasks.update(containerId, OciResources.of(limits, host).toString());
    }

    /** The named pipe to the container's standard input; empty if it holds its own, as services' containers do. */
    public Optional<Path> input(String containerId) {
        return inputs.find(containerId);
    }

    /** Ends the container's input. A terminal's input never ends. */
    public void endInput(String containerId) {
        inputs.closeWriteSide(containerId);
    }
}

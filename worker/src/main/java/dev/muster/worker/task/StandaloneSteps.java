package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Driver;
import dev.muster.api.KernelSettings;
import dev.muster.api.PortConfig;
import dev.muster.api.StandaloneSpec;
import dev.muster.api.container.ContainerIds;
import dev.muster.net.sandbox.Sandbox;
import dev.muster.worker.log.ship.LogOrigin;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.oci.OciProcess;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The steps of tasks, for a stand-alone container. Each can be repeated. One thread at a time; any thread may call
 * {@link #stop}.
 *
 * @param assigned the container in the form of a task
 */
public record StandaloneSteps(NodeServices node, AssignedTask assigned) {
    /** The container's spec with the image's values, if this node can run it. */
    public ContainerSpec completed(ImageHandle image, KernelSettings kernel) {
        new Isolation(node, assigned, kernel).check(assigned.container());
        OciProcess.arguments(assigned.container(), image.config());
        return Preparation.effective(assigned.container(), image, false);
    }

    public LogOrigin logOrigin(Driver driver, ImageHandle image) {
        return LogAttributes.origin(
                node.facts().hostname(), node.clock().instant(), driver, assigned.task(), assigned.container(), image);
    }

    /** Creates the container's volumes, and fills the empty ones from the image. */
    public void makeVolumes(ImageHandle image) {
        new TaskMounts(node).resolve(assigned.id(), assigned.container(), image);
        release();
    }

    public List<String> volumes() {
        return TaskMounts.volumeNames(assigned.id(), assigned.container());
    }

    /** Prepares everything up to the start. Returns the ports as bound. */
    public List<PortConfig> prepare(StandaloneSpec own, ImageHandle image, Optional<String> logUri)
            throws InterruptedException {
        var preparation = new Preparation(node, assigned);
        preparation.gather(own, image, logUri);
        return preparation.create().hostPorts();
    }

    /** An interrupt fails the start like any other error, so that the caller records it and cleans up. */
    public void start() {
        var id = ContainerIds.of(assigned.id());
        try {
            var _ = new HeldContainer(node, id, List.copyOf(volumes())).start();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RuntimeFailure(
                    RuntimeFailure.Kind.UNAVAILABLE, "interrupted while container " + id + " waited for its turn", e);
        }
    }

    /** Attaches the running container to its current set of networks, with its current names. Returns its ports as bound. */
    public List<PortConfig> relink() throws InterruptedException {
        var container = assigned.container();
        return SandboxPlan.of(
                                new Isolation(node, assigned, KernelSettings.getDefaultInstance()),
                                container,
                                container.getHostname(),
                                List.of())
                        instanceof SandboxPlan.Own own
                ? node.networks().relink(own.spec()).map(Sandbox::hostPorts).orElse(List.of())
                : List.of();
    }

    public void stop(StopOrder how) throws InterruptedException {
        new Teardown(node, assigned.id()).stop(how.applied(assigned.container()));
    }

    /** Releases the network and the mounts of a run. */
    public void release() {
        new Teardown(node, assigned.id()).releaseResources();
    }

    /** Removes everything, including the anonymous volumes that the predicate accepts. */
    public void erase(Predicate<String> volumeGoes) throws InterruptedException {
        release();
        volumes().stream().filter(volumeGoes).forEach(name -> node.volumes().adopt(assigned.id(), name));
        new Teardown(node, assigned.id()).erase(ContainerSpec.getDefaultInstance());
    }
}

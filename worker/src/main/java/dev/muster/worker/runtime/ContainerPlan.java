package dev.muster.worker.runtime;

import dev.muster.api.ContainerSpec;
import dev.muster.api.KernelSettings;
import dev.muster.api.ResourceRequirements;
import dev.muster.api.StandaloneSpec;
import dev.muster.worker.mount.UserNamespace;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Everything needed to create one container. Templates are expanded, the image is present, mounts exist on the host.
 *
 * @param id unique on the node, at most 76 characters; the key of every later call
 * @param labels kept with the container and returned by {@link ContainerRuntime#list}, for adoption; the runtime may
 *     leave out those over 4 KB
 * @param image the handle that {@code ImageService.ensure} returned
 * @param spec command, arguments, environment, user, capabilities and so on; its image, hostname, mounts, secrets,
 *     configs, hosts, DNS and health check are not read here: the fields below and other components handle them
 * @param resources limits, and the memory reservation as a soft limit
 * @param hostname the hostname of the container, not empty
 * @param network which network namespace it joins
 * @param mounts volumes, binds, tmpfs, secrets, configs, resolv.conf, hosts and hostname, in any order
 * @param logUri where both streams go: a URI that {@code log.LogSpool} gives; empty: nowhere
 * @param standalone present if it belongs to no service: it keeps its files from one run to the next, and has more
 *     limits
 * @param joined the namespaces of other containers that it shares, apart from the network's, by their types in an OCI spec
 * @param users empty: its users are those of the host
 * @param guarded it gets a parent cgroup of its own, which a guard may freeze
 */
public record ContainerPlan(
        String id,
        Map<String, String> labels,
        ImageHandle image,
        ContainerSpec spec,
        ResourceRequirements resources,
        String hostname,
        ContainerNetwork network,
        List<ContainerMount> mounts,
        Optional<String> logUri,
        Optional<StandaloneSpec> standalone,
        Map<String, Path> joined,
        Optional<UserNamespace> users,
        boolean guarded) {
    /** With the container's id, the name of its own parent cgroup. */
    public static final String GUARDED = "guarded-";

    private static final Pattern ID = Pattern.compile("[A-Za-z0-9]+(?:[._-][A-Za-z0-9]+)*");

    public ContainerPlan {
        if (id.length() > 76 || !ID.matcher(id).matches()) {
            throw new IllegalArgumentException(
                    "container id '" + id + "' must be at most 76 letters, digits and single . _ - between them");
        }
        if (hostname.isBlank()) {
            throw new IllegalArgumentException("container " + id + " needs a hostname");
        }
        labels = Map.copyOf(labels);
        mounts = List.copyOf(mounts);
    }

    public ContainerPlan withMounts(List<ContainerMount> others) {
        return new ContainerPlan(
                id,
                labels,
                image,
                spec,
                resources,
                hostname,
                network,
                others,
                logUri,
                standalone,
                joined,
                users,
                guarded);
    }

    /** Empty for the usual one. */
    public String cgroupParent() {
        return guarded ? GUARDED + id : kernel().getCgroupParent();
    }

    public KernelSettings kernel() {
        return standalone.orElse(StandaloneSpec.getDefaultInstance()).getKernel();
    }
}

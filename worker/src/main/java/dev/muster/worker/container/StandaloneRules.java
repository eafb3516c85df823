package dev.muster.worker.container;

import dev.muster.api.ContainerLimits;
import dev.muster.api.StandaloneSpec;
import dev.muster.api.container.HealthTests;
import dev.muster.api.container.SharedNamespaces;
import dev.muster.api.network.PortAddresses;
import dev.muster.api.network.PredefinedNetwork;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Validates a stand-alone container's spec, in addition to the rules for all containers. Pure; throws
 * {@link ContainerFailure}.
 */
final class StandaloneRules {
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{1,127}");
    private static final Set<String> POLICIES = Set.of("", "no", "always", "unless-stopped", "on-failure");
    private static final long MIN_MEMORY_BYTES = 6 << 20;
    private static final int LAST_PORT = 65_535;

    private StandaloneRules() {}

    static void check(StandaloneSpec spec) {
        require(
                NAME.matcher(spec.getName()).matches(),
                "Invalid container name (" + spec.getName() + "), only " + NAME + " are allowed");
        var policy = spec.getRestart().getName();
        int retries = spec.getRestart().getMaximumRetryCount();
        require(
                POLICIES.contains(policy),
                "invalid restart policy '" + policy + "': use no, always, on-failure or unless-stopped");
        require(retries >= 0, "invalid restart policy: maximum retry count cannot be negative");
        require(
                retries == 0 || policy.equals("on-failure"),
                "invalid restart policy: maximum retry count can only be used with on-failure");
        require(
                !spec.getAutoRemove() || policy.isEmpty() || policy.equals("no"),
                "a container that is removed on exit (--rm) cannot have a restart policy");

        limits(spec.getLimits());
        KernelSettingsRules.problem(spec).ifPresent(problem -> require(false, problem));
        HealthTests.problem(spec.getContainer().getHealthcheck()).ifPresent(problem -> require(false, problem));
        require(
                spec.getTmpfsMap().keySet().stream().noneMatch(target -> target.matches("/+")),
                "invalid tmpfs: destination can't be '/'");
        PredefinedNetwork.problem(spec.getNetworksList(), spec.getContainer())
                .ifPresent(problem -> require(false, problem));
        for (var port : spec.getPortsList()) {
            require(hasOwnNetwork(spec), "a container in the host or none network cannot publish ports: remove them");
            PortAddresses.problem(port.getHostIp()).ifPresent(problem -> require(false, problem));
            require(
                    port.getTargetPort() > 0
                            && port.getTargetPort() <= LAST_PORT
                            && port.getPublishedPort() >= 0
                            && port.getPublishedPort() <= LAST_PORT,
                    "invalid port " + port.getPublishedPort() + ":" + port.getTargetPort());
        }
    }

    /** Whether the container uses neither the network "host", nor the network "none", nor that of another container. */
    static boolean hasOwnNetwork(StandaloneSpec spec) {
        return !isIn(spec, PredefinedNetwork.HOST)
                && !isIn(spec, PredefinedNetwork.NONE)
                && SharedNamespaces.networkOwner(spec).isEmpty();
    }

    static boolean isIn(StandaloneSpec spec, PredefinedNetwork network) {
        return spec.getNetworksList().stream()
                .anyMatch(config -> PredefinedNetwork.of(config.getTarget()).equals(Optional.of(network)));
    }

    private static void limits(ContainerLimits limits) {
        long memory = limits.getMemory();
        require(
                LongStream.of(
                                limits.getMemoryReservation(),
                                limits.getNanoCpus(),
                                limits.getCpuShares(),
                                limits.getCpuPeriod(),
                                limits.getBlkioWeight())
                        .allMatch(limit -> limit >= 0),
                "limits cannot be negative");
        require(memory == 0 || memory >= MIN_MEMORY_BYTES, "Minimum memory limit allowed is 6MB");
        require(
                memory == 0 || memory >= limits.getMemoryReservation(),
                "the memory limit cannot be less than the reservation");
        require(
                limits.getMemorySwap() <= 0 || (memory > 0 && limits.getMemorySwap() >= memory),
                "--memory-swap is the total of memory and swap: it needs --memory, and must be at least as large");
        require(
                limits.getNanoCpus() == 0 || (limits.getCpuQuota() == 0 && limits.getCpuPeriod() == 0),
                "--cpus cannot be combined with --cpu-quota or --cpu-period");
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw ContainerFailure.invalid(otherwise);
        }
    }
}

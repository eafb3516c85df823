package dev.muster.api.container;

import dev.muster.api.ContainerSpec;
import java.util.Optional;
import java.util.stream.Stream;

/** All rules of this package for one container's spec. */
public final class ContainerRules {
    private ContainerRules() {}

    /**
     * Why no node could run the container; empty if the spec has no such problem.
     *
     * @param spec without placeholders
     */
    public static Optional<String> problem(ContainerSpec spec) {
        return ProcessRules.problem(spec)
                .or(() -> refusal(spec))
                .or(() -> spec.getUlimitsList().stream()
                        .flatMap(ulimit -> KernelRules.problem(ulimit).stream())
                        .findFirst())
                .or(() -> KernelRules.problem(spec.getSysctlsMap()))
                .or(() -> MountRules.problem(spec))
                .or(() -> FileRules.problem(spec))
                .or(() -> DeviceRules.problem(spec));
    }

    /** Checks the rules that return a value and report problems by throwing. */
    private static Optional<String> refusal(ContainerSpec spec) {
        try {
            Signals.number(spec.getStopSignal());
            HealthTests.command(spec.getHealthcheck().getTestList());
            Stream.concat(spec.getCapabilityAddList().stream(), spec.getCapabilityDropList().stream())
                    .forEach(KernelRules::capability);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }
}

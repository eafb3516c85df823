package dev.muster.api.check;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Hook;
import dev.muster.api.container.ContainerRules;
import dev.muster.api.image.ImageReference;
import dev.muster.api.service.Hooks;
import java.time.Duration;
import java.util.Optional;

/** Checks the hooks of a container spec. Pure. */
final class HookCheck {
    private static final int MAX_STEPS = 16;
    private static final Duration MAX_TIMEOUT = Duration.ofDays(7);

    private HookCheck() {}

    static void check(ContainerSpec container) {
        for (var name : Hooks.NAMES) {
            var steps = Hooks.steps(container.getHooks(), name);
            if (steps.size() > MAX_STEPS) {
                throw SpecFailure.invalid(name + " has more than " + MAX_STEPS + " steps: put them into a script");
            }
            for (int index = 0; index < steps.size(); index++) {
                var problem = problem(container, name, steps.get(index));
                if (problem.isPresent()) {
                    throw SpecFailure.invalid(Hooks.describe(container.getHooks(), name, index) + ": " + problem.get());
                }
            }
        }
    }

    private static Optional<String> problem(ContainerSpec container, String name, Hook step) {
        boolean inTask = !name.equals(Hooks.PRE_START);
        if (inTask && (step.getPerReplica() || !step.getImage().isEmpty())) {
            return Optional.of("it runs in the container of each task: remove image and per_replica");
        }
        if (inTask && step.getPrivileged() && !container.getPrivileged()) {
            return Optional.of("it cannot be privileged unless its container is: use user: root, or pre_start");
        }
        if (step.getCommandCount() == 0
                ? step.getImage().isEmpty()
                : step.getCommand(0).isEmpty()) {
            return Optional.of("it needs a command");
        }
        if (!step.getImage().isEmpty() && ImageReference.find(step.getImage()).isEmpty()) {
            return Optional.of("\"" + step.getImage() + "\" is not a valid image name");
        }
        long seconds = step.getTimeout().getSeconds();
        if (step.hasTimeout() && (seconds < 1 || seconds > MAX_TIMEOUT.toSeconds())) {
            return Optional.of("its timeout must be between 1s and " + MAX_TIMEOUT.toHours() + "h");
        }
        return ContainerRules.problem(ContainerSpec.newBuilder()
                .addAllEnv(step.getEnvList())
                .setUser(step.getUser())
                .setDir(step.getDir())
                .build());
    }
}

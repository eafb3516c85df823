package dev.muster.worker.image.registry;

import java.time.Duration;

/** Why a registry is asked. It decides which rights a token must have, and how long a passing error is waited out. */
public enum RegistryPurpose {
    /** A task's pull. The task itself tries again, and shows the error meanwhile. */
    TASK("pull", Duration.ZERO),
    /** Resolving a tag for a service, which can also be created without the answer. */
    RESOLVE("pull", Duration.ofSeconds(1)),
    /** A pull that a user waits for. */
    PULL("pull", Duration.ofSeconds(10)),
    /** Asks for both rights from the start: Quay creates a repository only when it gives a token for pushing. */
    PUSH("pull,push", Duration.ofSeconds(10)),
    /** Asks for no rights: Google's registries refuse a token for a repository that the user cannot read. */
    LOGIN("", Duration.ZERO);

    final String actions;

    /** The longest wait before another attempt. */
    final Duration maxWait;

    RegistryPurpose(String actions, Duration maxWait) {
        this.actions = actions;
        this.maxWait = maxWait;
    }
}

package dev.muster.worker.container;

import dev.muster.api.StandaloneContainer;
import dev.muster.host.Backoff;
import java.time.Duration;

/** Decides whether and when the restart policy starts a stand-alone container, with Docker's delays. Pure. */
final class Restarts {
    private static final Backoff DELAYS = new Backoff(Duration.ofMillis(100), Duration.ofMinutes(1));

    /** A run of this length resets the delay. */
    private static final Duration STABLE_RUN = Duration.ofSeconds(10);

    private Restarts() {}

    static boolean after(StandaloneContainer container, int exitCode) {
        var policy = container.getSpec().getRestart();
        int max = policy.getMaximumRetryCount();
        return !container.getStopped()
                && switch (policy.getName()) {
                    case "always", "unless-stopped" -> true;
                    case "on-failure" -> exitCode != 0 && (max == 0 || container.getRestartCount() < max);
                    default -> false;
                };
    }

    /** Whether the container starts after a reboot even if a user has stopped it. */
    static boolean afterReboot(StandaloneContainer container) {
        return container.hasStartedAt()
                && container.getSpec().getRestart().getName().equals("always");
    }

    /** @param last the delay before the run that has ended; zero if a user started it */
    static Duration delay(Duration last, Duration ran) {
        return ran.compareTo(STABLE_RUN) >= 0 ? DELAYS.first() : DELAYS.next(last);
    }
}

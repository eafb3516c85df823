package dev.muster.worker.runtime;

import java.time.Duration;
import java.util.List;

/**
 * A command to run inside a running container, for a caller that waits for its result.
 *
 * @param timeout the command is killed after this time
 * @param outputLimitBytes the limit for both streams together; further output is read and dropped
 */
public record ExecPlan(ExecCommand command, Duration timeout, int outputLimitBytes) {
    /** As much as Docker keeps of a health check's output. */
    private static final int DEFAULT_OUTPUT_LIMIT_BYTES = 4096;

    public ExecPlan {
        if (!timeout.isPositive()) {
            throw new IllegalArgumentException("timeout must be positive, not " + timeout);
        }
    }

    /** A plan with the container's own environment and user. */
    public static ExecPlan of(List<String> args, Duration timeout) {
        return new ExecPlan(ExecCommand.of(args.toArray(String[]::new)), timeout, DEFAULT_OUTPUT_LIMIT_BYTES);
    }
}

package dev.muster.manager.dashboard.view;

import java.time.Instant;

/**
 * How often tasks of a service failed in the last hour.
 *
 * @param reason the reason of the latest failure, which happened at {@code last}
 */
public record Failures(int count, Instant last, String reason) {
    public static final Failures NONE = new Failures(0, Instant.EPOCH, "");
}

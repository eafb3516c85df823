package dev.muster.api.volume;

import dev.muster.api.VolumeNeed;
import java.util.Optional;

/** When a request that names a volume must be forced. Pure. */
public final class VolumeRemovals {
    private VolumeRemovals() {}

    /** Such as {@code service shop_db needs it}; empty if the request needs no force. */
    public static Optional<String> obstacle(VolumeNeed need) {
        if (!need.getOperation().isEmpty()) {
            return Optional.of("the " + need.getOperation() + " needs it");
        }
        if (need.getLeftBehind()) {
            return Optional.empty();
        }
        return Optional.of(
                need.getServicesCount() > 0
                        ? "service " + String.join(", ", need.getServicesList()) + " needs it"
                        : "a rollback of " + String.join(", ", need.getRollbacksList()) + " needs it");
    }

    public static String refusal(String name, String obstacle) {
        return "remove " + name + ": " + obstacle
                + ". To delete its data anyway, run this on its node: muster volume rm --force " + name;
    }
}

package dev.muster.manager.service.revision;

import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.label.FollowSpec;
import java.util.LinkedHashSet;

/** Remembers the digests that were rolled back, so that following a tag does not bring them back. Pure. */
final class RolledBackDigests {
    private static final int MAX_DIGESTS = 20;

    private RolledBackDigests() {}

    /** The service with the status that it has after a rollback to that spec. */
    static Service.Builder noted(Service stored, ServiceSpec target) {
        var next = stored.toBuilder();
        if (FollowSpec.LABEL.isIn(stored.getSpec()) || FollowSpec.LABEL.isIn(target)) {
            var digests = new LinkedHashSet<>(stored.getFollow().getRolledBackList());
            FollowSpec.digest(stored.getSpec()).ifPresent(digests::addLast);
            FollowSpec.digest(target).ifPresent(digests::remove);
            if (digests.size() > MAX_DIGESTS) {
                digests.removeFirst();
            }
            next.getFollowBuilder().clearRolledBack().addAllRolledBack(digests);
        }
        return next;
    }
}

package dev.muster.worker.runtime.oci;

import java.util.List;
import java.util.stream.Stream;

/**
 * The user and groups that a container's processes run as.
 *
 * @param groups all supplementary groups, including the primary group
 * @param listed whether /etc/passwd has the user, and so its home
 */
public record ContainerUser(long uid, long gid, List<Long> groups, boolean listed) {

    public ContainerUser {
        groups = List.copyOf(groups);
    }

    ContainerUser with(List<Long> moreGroups) {
        return moreGroups.isEmpty()
                ? this
                : new ContainerUser(
                        uid,
                        gid,
                        Stream.concat(groups.stream(), moreGroups.stream())
                                .distinct()
                                .toList(),
                        listed);
    }

    /** For a container that has changed /etc/passwd, which only the runtime reads. */
    public ContainerUser asListed() {
        return new ContainerUser(uid, gid, groups, true);
    }

    public static ContainerUser root() {
        return new ContainerUser(0, 0, List.of(0L), true);
    }
}

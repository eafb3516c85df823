package dev.muster.worker.runtime.oci;

import java.util.List;
import java.util.stream.Stream;

/**
 * The user and groups that a container's processes run as.
 *
 * @param groups all supplementary groups, including the primary group
 */
public record ContainerUser(long uid, long gid, List<Long> groups) {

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
                                .toList());
    }

    public static ContainerUser root() {
        return new ContainerUser(0, 0, List.of(0L));
    }
}

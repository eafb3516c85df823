package dev.muster.manager.control.service;

import dev.muster.api.MigratedService;
import dev.muster.api.MigratedVolume;
import dev.muster.api.MigrationOrBuilder;
import dev.muster.api.Mount;
import dev.muster.api.ServiceSpec;
import dev.muster.api.container.DockerDirectory;
import dev.muster.api.container.MountRules;
import dev.muster.manager.service.volume.HomeVolumes;
import java.util.List;
import java.util.Optional;

/** The data that the services of a migration mount. Pure. */
public final class SwarmMounts {
    private SwarmMounts() {}

    /** The volume that it mounts, by its name or by its path. */
    public static Optional<String> volume(Mount mount) {
        return mount.getType() == Mount.Type.VOLUME && !mount.getSource().isEmpty()
                ? Optional.of(mount.getSource())
                : DockerDirectory.volume(mount);
    }

    /** What it writes to that no rename takes away from Docker: directories of hosts, and volumes that are mounted. */
    public static List<String> unprotected(MigrationOrBuilder group, MigratedService service) {
        var mounted = group.getVolumesList().stream()
                .filter(MigratedVolume::getMounted)
                .map(MigratedVolume::getName)
                .toList();
        return unprotected(service.getSpec(), mounted);
    }

    static List<String> unprotected(ServiceSpec spec, List<String> mounted) {
        return spec.getTask().getContainer().getMountsList().stream()
                .filter(mount -> !mount.getReadOnly())
                .filter(mount -> volume(mount)
                        .map(name -> mounted.contains(name)
                                || (mount.getType() == Mount.Type.VOLUME && !HomeVolumes.isLocal(mount)))
                        .orElse(mount.getType() == Mount.Type.BIND
                                && !MountRules.isOfSystem(mount.getSource())
                                && !DockerDirectory.isIn(mount.getSource(), DockerDirectory.PATH)))
                .map(Mount::getSource)
                .toList();
    }
}

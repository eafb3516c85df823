package dev.muster.manager.control.service;

import dev.muster.api.ImageReference;
import dev.muster.api.MigratedService;
import dev.muster.api.MigratedVolume;
import dev.muster.api.Migration;
import dev.muster.api.MigrationOrBuilder;
import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.container.DockerDirectory;
import dev.muster.api.container.MountRules;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.text.Words;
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
        return service.getSpec().getTask().getContainer().getMountsList().stream()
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

    /** For a start by hand of a service that its migration has created, but not started. */
    static void requireArrived(ClusterState state, Service service, boolean withoutData) {
        var name = Names.of(service);
        if (Migrations.all(state).stream()
                .flatMap(group -> group.getServicesList().stream())
                .anyMatch(migrated -> migrated.getServiceId().equals(service.getId()))) {
            throw ControlFailure.precondition("service " + name
                    + " still runs in Docker Swarm, and its migration starts it: muster migrate status");
        }
        var missing = service.getSpec().getTask().getContainer().getMountsList().stream()
                .filter(HomeVolumes::isLocal)
                .map(Mount::getSource)
                .filter(volume -> state.nodesWithVolume(volume).isEmpty())
                .distinct()
                .toList();
        if (!missing.isEmpty() && !withoutData) {
            throw ControlFailure.precondition("no node has files in " + Words.list(missing) + ", so " + name
                    + " would start empty. Its migration was ended early, and the files may still be in Docker. Start it"
                    + " there, or stop it there and copy them, as under \"Move a stack by hand\" in the manual. Nodes report new files within seconds. To start"
                    + " it empty: muster service start --force " + name);
        }
    }

    /** After a return, a pipeline may still deploy here. */
    static void requireNoWriterInSwarm(ClusterState state, ServiceSpec spec) {
        var sources = spec.getTask().getContainer().getMountsList().stream()
                .map(Mount::getSource)
                .toList();
        for (var group : Migrations.open(state)) {
            group.getServicesList().stream()
                    .filter(service -> group.getStep() == Migration.Step.RETURNED
                            && (Names.of(service.getSpec()).equals(Names.of(spec))
                                    || program(service.getSpec()).equals(program(spec))))
                    .flatMap(service -> unprotected(group, service).stream())
                    .filter(sources::contains)
                    .findFirst()
                    .ifPresent(source -> {
                        throw ControlFailure.precondition(
                                "group " + group.getId() + " is in Docker Swarm, and writes to " + source
                                        + " there. Move it with `muster migrate run " + group.getId()
                                        + "`. If you have removed it there, run `muster migrate finish` first");
                    });
        }
    }

    private static String program(ServiceSpec spec) {
        return ImageReference.nameOf(spec.getTask().getContainer().getImage());
    }
}

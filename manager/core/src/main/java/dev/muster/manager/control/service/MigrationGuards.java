package dev.muster.manager.control.service;

import dev.muster.api.Migration;
import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.manager.consequence.UnseenLosses;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.List;

/** Refuses to start or create a service here while Docker may have its data, or write to it. Pure. */
final class MigrationGuards {
    private MigrationGuards() {}

    /** For a start by hand of a service that its migration has created, but not started. */
    static void requireArrived(ClusterState state, Service service, boolean force) {
        var name = Names.of(service);
        if (Migrations.all(state).stream()
                .flatMap(group -> group.getServicesList().stream())
                .anyMatch(migrated -> migrated.getServiceId().equals(service.getId()))) {
            throw ControlFailure.precondition("service " + name
                    + " still runs in Docker Swarm, and its migration starts it: muster migrate status");
        }
        if (!force) {
            requireOwnData(state, service.getSpec(), "muster service start --force " + name);
        }
    }

    /** For a new service: Docker may have the data of one of its name. */
    static void requireNotLeft(ClusterState state, ServiceSpec spec) {
        if (isLeft(state, spec)) {
            requireOwnData(state, spec, "muster status --dismiss " + Names.of(spec));
        }
    }

    static boolean isLeft(ClusterState state, ServiceSpec spec) {
        return UnseenLosses.leftByMigration(state).stream()
                .anyMatch(loss -> loss.getConsequence().getObject().equals(Names.of(spec)));
    }

    private static void requireOwnData(ClusterState state, ServiceSpec spec, String override) {
        var missing = spec.getTask().getContainer().getMountsList().stream()
                .filter(HomeVolumes::isLocal)
                .map(Mount::getSource)
                .filter(volume -> state.nodesWithVolume(volume).isEmpty())
                .distinct()
                .toList();
        var shared = SwarmMounts.unprotected(spec, List.of());
        var risks = new ArrayList<String>();
        if (!missing.isEmpty()) {
            risks.add("It would start empty, because no node has files in " + Words.list(missing)
                    + ". If they are in Docker, start it there. Or stop it there, and copy them as in \"Move a stack by"
                    + " hand\" in the manual; nodes report new files within seconds.");
        }
        if (!shared.isEmpty()) {
            risks.add("Docker may run it on " + Words.list(shared)
                    + " too, and two writers can damage that data. Make sure that it has no task in Docker.");
        }
        if (!risks.isEmpty()) {
            throw ControlFailure.precondition("the migration of " + Names.of(spec) + " was ended early. "
                    + String.join(" ", risks) + " To go on anyway: " + override);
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
                                    || NewSharers.imageName(service.getSpec()).equals(NewSharers.imageName(spec))))
                    .flatMap(service -> SwarmMounts.unprotected(group, service).stream())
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
}

package dev.muster.manager.storage;

import static dev.muster.manager.storage.SimulatedDisks.VOLUME;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.RemoveStackRequest;
import dev.muster.api.Task;
import dev.muster.api.label.VolumeLabels;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.control.Control;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.util.Map;
import java.util.Optional;

/** The services of a {@link DataSimulation}, and what their next deploy asks for. */
final class SimulatedShop {
    private final Simulation simulation;
    private final Control control;
    private final SimulatedDisks disks;
    private final boolean withLogs;
    int name;
    int release;
    String image;
    Map<String, String> policy = Map.of(VolumeLabels.BACKUP.key(), "* * * * *", VolumeLabels.STANDBY.key(), "10s");

    /** The user has deleted the database's volumes, and accepts that it starts empty. */
    boolean hasDeleted;

    SimulatedShop(Simulation simulation, Control control, SimulatedDisks disks, String image, boolean withLogs) {
        this.simulation = simulation;
        this.control = control;
        this.disks = disks;
        this.image = image;
        this.withLogs = withLogs;
    }

    String databaseName() {
        return "shop_db" + name;
    }

    void deploy(boolean prune) {
        var database = StorageCluster.mounting(Specs.image(Specs.replicated(databaseName(), 1), image), VOLUME, policy);
        if (withLogs) {
            StorageCluster.mounting(database, SimulatedDisks.LOGS, Map.of("com.docker.stack.namespace", "shop"));
        }
        if (hasDeleted) {
            Specs.labelled(database, "muster.accept", VOLUME + "," + SimulatedDisks.LOGS);
        }
        Specs.addPreStart(database).setImage("migrate").addCommand("check");
        var app = Specs.labelled(
                Specs.image(Specs.replicated("shop_app", 2), "app:" + release), "muster.canary", "tasks=1");
        Specs.addPreStart(app).setImage("migrate").addCommand("migrate");
        var request = ApplyStackRequest.newBuilder().setPrune(prune).setResolveImage(ResolveImage.NEVER);
        request.getStackBuilder().setNamespace("shop").addServices(database).addServices(app);
        control.stacks().apply(request.build());
    }

    void deployMembers() {
        var members =
                StorageCluster.mounting(Specs.replicated(SimulatedDisks.MEMBERS, 3), SimulatedDisks.MEMBERS, Map.of());
        members.getTaskBuilder().getContainerBuilder().setHostname("member-{{.Task.Slot}}");
        simulation.create(members);
    }

    void removeStack() {
        control.stacks()
                .remove(RemoveStackRequest.newBuilder().setNamespace("shop").build());
    }

    Optional<Task> database() {
        return simulation.tasks(databaseName()).stream()
                .filter(task -> TaskStates.runs(task) && !TaskStates.extra(task))
                .filter(task -> disks.host(task.getNodeId())
                        .filter(host -> host.isUp() && !host.disk.readOnly)
                        .isPresent())
                .findFirst();
    }

    /** The database's task, if nothing is under way that would end it. */
    Optional<Task> quietDatabase() {
        if (Operations.active(simulation.state()).stream().anyMatch(StorageOperations::switches)) {
            return Optional.empty();
        }
        return database()
                .filter(task -> !Dirtiness.dirty(simulation.state(), simulation.service(databaseName()), task)
                        && task.getSuccessor().isEmpty());
    }
}

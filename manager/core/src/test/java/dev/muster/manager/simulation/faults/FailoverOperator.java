package dev.muster.manager.simulation.faults;

import dev.muster.api.Availability;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.NodeRole;
import dev.muster.api.Reachability;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.ReplaceTaskRequest;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StartServiceRequest;
import dev.muster.api.StopServiceRequest;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateNodeRequest;
import dev.muster.api.label.FailoverLabel;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ChangeSetBuilder;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** The user of a service with {@code muster.failover} and one task. */
final class FailoverOperator {
    static final String SERVICE = "db";

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final Duration maxLoss;
    private int releases;

    /** @param maxLoss zero for shared storage; otherwise the data is in a local volume with a standby copy */
    FailoverOperator(SimulatedCluster cluster, Duration maxLoss, SplittableRandom random) {
        this.cluster = cluster;
        this.maxLoss = maxLoss;
        this.random = random;
    }

    void create(Control control) {
        if (cluster.history.current().serviceNamed(SERVICE).isPresent()) {
            return;
        }
        var spec = labelled(Specs.replicated(SERVICE, 1));
        var volume = Specs.addVolume(spec, "data", "/data").getVolumeBuilder();
        if (maxLoss.isPositive()) {
            volume.putLabels("muster.standby", "1m");
        } else {
            volume.getDriverBuilder()
                    .setName("local")
                    .putOptions("type", "nfs")
                    .putOptions("o", "addr=192.0.2.99")
                    .putOptions("device", ":/data");
        }
        if (random.nextBoolean()) {
            Specs.on(spec, "back");
        }
        control.services()
                .create(CreateServiceRequest.newBuilder().setSpec(spec).build());
    }

    private ServiceSpec.Builder labelled(ServiceSpec.Builder spec) {
        return Specs.labelled(spec, FailoverLabel.LABEL.key(), maxLoss.toSeconds() + "s");
    }

    /** The default instance while it is removed. */
    Service service() {
        return cluster.history.current().serviceNamed(SERVICE).orElse(Service.getDefaultInstance());
    }

    /** The oldest task that has a node and has not ended. */
    Optional<Task> task() {
        return cluster.history.current().tasks().values().stream()
                .filter(TaskStates::holds)
                .filter(task -> !task.getFence().hasConfirmedAt() || TaskStates.active(task))
                .min(Comparator.comparing(
                        task -> Timestamps.instant(task.getMeta().getCreatedAt())));
    }

    void update() {
        var image = "v" + (++releases + 1);
        change("runs " + image, spec -> Specs.image(spec, image));
    }

    /** Returns what undoes it, as do the following. */
    Runnable removeLabel() {
        change("has no label", spec -> spec.getAnnotationsBuilder().removeLabels(FailoverLabel.LABEL.key()));
        return () -> change("has the label", this::labelled);
    }

    Runnable scaleToZero() {
        change("has no replica", spec -> spec.getReplicatedBuilder().setReplicas(0));
        return () -> change("has a replica", spec -> spec.getReplicatedBuilder().setReplicas(1));
    }

    Runnable stop() {
        ask(
                SERVICE + " is stopped",
                leader -> leader.control()
                        .services()
                        .stop(StopServiceRequest.newBuilder().setId(SERVICE).build()));
        return () -> ask(SERVICE + " is started", leader -> start(leader.control()));
    }

    Runnable remove() {
        ask(
                SERVICE + " is removed",
                leader -> leader.control()
                        .services()
                        .remove(RemoveServiceRequest.newBuilder().setId(SERVICE).build()));
        return () -> ask(SERVICE + " is created", leader -> create(leader.control()));
    }

    Runnable drain(String nodeId) {
        ask(
                nodeId + " is drained",
                leader -> setAvailability(leader.control(), nodeId, Availability.AVAILABILITY_DRAIN));
        return () -> ask(
                nodeId + " is active",
                leader -> setAvailability(leader.control(), nodeId, Availability.AVAILABILITY_ACTIVE));
    }

    void replace() {
        task().ifPresent(task -> ask(
                task.getId() + " is to be replaced",
                leader -> leader.control()
                        .tasks()
                        .requestReplacement(ReplaceTaskRequest.newBuilder()
                                .setId(task.getId())
                                .build())));
    }

    /** Promotes a worker, or demotes a manager that is not the last. */
    void changeRole(String nodeId) {
        var managers = cluster.history.current().managers();
        boolean promote = !managers.containsKey(nodeId);
        if (promote || managers.size() > 1) {
            ask(nodeId + (promote ? " is promoted" : " is demoted"), leader -> setRole(leader, nodeId, promote));
        }
    }

    /** Only in the state: the members of the simulated log never change. Inside a fiber. */
    static boolean setRole(SimulatedManager leader, String nodeId, boolean manager) {
        var node = leader.states().current().node(nodeId).orElseThrow().toBuilder();
        if (node.hasManagerStatus() == manager) {
            return true;
        }
        var role = manager ? NodeRole.ROLE_MANAGER : NodeRole.ROLE_WORKER;
        node.setRole(role).clearManagerStatus().getSpecBuilder().setRole(role);
        if (manager) {
            node.getManagerStatusBuilder()
                    .setAddress(AgentStream.address(nodeId) + ":2377")
                    .setReachability(Reachability.REACHABILITY_REACHABLE);
        }
        return leader.proposer()
                .propose(new ChangeSetBuilder(leader.host().wallClock(), "test")
                        .update(node.build())
                        .build())
                .accepted();
    }

    /** Undoes all of the above but updates and roles. Inside a fiber. */
    void putRight(Control control) {
        cluster.history
                .current()
                .nodes()
                .keySet()
                .forEach(id -> setAvailability(control, id, Availability.AVAILABILITY_ACTIVE));
        create(control);
        change(control, spec -> labelled(spec).getReplicatedBuilder().setReplicas(1));
        start(control);
    }

    private void start(Control control) {
        if (service().hasStopped()) {
            control.services()
                    .start(StartServiceRequest.newBuilder().setId(SERVICE).build());
        }
    }

    private void setAvailability(Control control, String nodeId, Availability availability) {
        var node = cluster.history.current().node(nodeId).orElseThrow();
        if (node.getSpec().getAvailability() != availability) {
            control.nodes()
                    .update(UpdateNodeRequest.newBuilder()
                            .setId(nodeId)
                            .setVersion(node.getMeta().getVersion())
                            .setSpec(node.getSpec().toBuilder().setAvailability(availability))
                            .build());
        }
    }

    private void change(String what, Consumer<ServiceSpec.Builder> change) {
        ask(SERVICE + " " + what, leader -> change(leader.control(), change));
    }

    private void change(Control control, Consumer<ServiceSpec.Builder> change) {
        var before = service();
        var spec = before.getSpec().toBuilder();
        change.accept(spec);
        if (before.hasSpec() && !spec.build().equals(before.getSpec())) {
            control.services().update(Specs.updateOf(before).setSpec(spec).build());
        }
    }

    /** Asks once, if there is a leader. */
    private void ask(String what, Consumer<SimulatedManager> request) {
        cluster.leader()
                .ifPresent(leader -> leader.host().fork("user", () -> {
                    try {
                        request.accept(leader);
                        cluster.events.add("user: " + what);
                    } catch (ControlFailure e) {
                        cluster.events.add("the user is refused: " + e.getMessage());
                    }
                }));
    }
}

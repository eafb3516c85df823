package dev.muster.manager.service.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.Explained;
import dev.muster.api.ListTasksRequest;
import dev.muster.api.Reason;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.storage.StorageCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Services in a simulated cluster, and which of their slots serve. It does not ask the rule that is under test. */
record Quorum(StorageCluster storage) {
    static final Duration DELAY = Duration.ofSeconds(10);

    Quorum(Simulation cluster) {
        this(new StorageCluster(cluster));
    }

    static ServiceSpec.Builder web(String name, int replicas) {
        return Specs.replicated(name, replicas).setUpdate(Specs.update(1, DELAY));
    }

    static ServiceSpec.Builder members(String name, int replicas) {
        return StorageCluster.mounting(web(name, replicas), name + "-{{.Task.Slot}}", Map.of());
    }

    Simulation cluster() {
        return storage.simulation;
    }

    List<Task> serving(String service) {
        var state = cluster().state();
        return cluster().tasks(service).stream()
                .filter(task -> TaskStates.healthy(task) && !task.getReplaceRequested())
                .filter(task -> !NodeEligibility.isDown(state.node(task.getNodeId())))
                .filter(task -> !VolumeRecords.held(state, state.revision(task), task.getSlot(), task.getNodeId()))
                .toList();
    }

    Set<Long> slots(String service) {
        return serving(service).stream().map(Task::getSlot).collect(Collectors.toSet());
    }

    String node(String service, long slot) {
        return Members.lastPlaced(
                        cluster().state().tasksBySlot(cluster().service(service).getId(), slot))
                .orElseThrow()
                .getNodeId();
    }

    void deployOnOneNode(ServiceSpec.Builder spec) {
        List.of("node2", "node3").forEach(this::drain);
        storage.deploy(spec);
        List.of("node2", "node3").forEach(this::activate);
        cluster().run(Duration.ofMinutes(2));
    }

    void drain(String node) {
        cluster().availability(node, Availability.AVAILABILITY_DRAIN);
    }

    void activate(String node) {
        cluster().availability(node, Availability.AVAILABILITY_ACTIVE);
    }

    void keep(String service, int least) {
        cluster()
                .always(() -> assertThat(slots(service))
                        .as("slots at %s", cluster().now())
                        .hasSizeGreaterThanOrEqualTo(least));
    }

    /** The waits that {@code service ps} shows. */
    List<String> waits() {
        return cluster().control().tasks().list(ListTasksRequest.getDefaultInstance()).getTasksList().stream()
                .map(Explained::of)
                .filter(why -> why.is(Reason.Code.WAITS_FOR_REPLICA))
                .map(Explained::text)
                .distinct()
                .toList();
    }
}

package dev.muster.manager.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Mount;
import dev.muster.api.Volume;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeavingNodeTest {
    private final Simulation cluster = new Simulation(1);

    private void create(String name, int replicas, String hostname, boolean implicit) {
        var spec = Specs.replicated(name, replicas);
        spec.getTaskBuilder()
                .getContainerBuilder()
                .setHostname(hostname)
                .addMountsBuilder()
                .setType(Mount.Type.VOLUME)
                .setSource(name)
                .setTarget("/data");
        cluster.create(spec);
        cluster.run(Duration.ofMinutes(1));
        cluster.put(Volume.newBuilder()
                .setId(replicas == 1 ? name : name + "@node1")
                .setName(name)
                .setHome("node1")
                .addAllOwners(replicas == 1 ? List.of(name + ".") : List.of())
                .setImplicit(implicit)
                .addAllOwners(hostname.isEmpty() ? List.of() : List.of(name + ".1"))
                .build());
    }

    @Test
    void namesEachVolumeWithWhatItsTasksWillDo() {
        cluster.nodes(1);
        create("plain", 1, "", true);
        create("saved", 1, "", false);
        create("redis", 2, "redis-{{.Task.Slot}}", true);
        create("shared", 2, "", false);
        var warnings = LeavingNode.warnings(
                cluster.state(), cluster.state().node("node1").orElseThrow());
        assertThat(String.join(" ", warnings.getRemovalList()))
                .containsSubsequence(
                        "data in redis. To start them without it: muster volume forget redis@node1",
                        "data in plain, saved. To start them without it: muster volume forget plain saved",
                        "volumes shared. It stays");
        assertThat(warnings.getDrainList()).containsExactly(warnings.getRemoval(0));
    }
}

package dev.muster.node.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Names;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SeveralWritersTest {
    @Test
    void onlyServicesThatShareDataAreAcceptedOnIt() {
        var cluster = new Simulation(1);
        Map.of("blue", "site", "green", "site", "db", "rows").forEach((name, volume) -> {
            var spec = Specs.replicated(name, 1);
            Specs.addVolume(spec, volume, "/data");
            cluster.create(spec);
        });

        var converted = ConvertedState.of(cluster.state(), new SeveralWriters());

        assertThat(converted.services().values())
                .filteredOn(service -> service.getAcceptedDataList().equals(List.of("site")))
                .extracting(service -> Names.of(service))
                .containsExactlyInAnyOrder("blue", "green");
        assertThat(converted.serviceNamed("db").orElseThrow().getAcceptedDataList())
                .isEmpty();
    }
}

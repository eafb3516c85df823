package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Volume;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.storage.FilledVolumes;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class StandbyPageTest extends PagesScenario {
    @Test
    void aStandbyCopyWithoutItsLabelIsNoLongerUpdated() throws IOException {
        cluster.put(Specs.node("node2").build());
        var volume =
                Volume.newBuilder().setId("db").setName("db").setHome("node1").setHomeName("node1");
        volume.getStandbyBuilder().setNodeId("node2");
        volume.getPolicyBuilder().getStandbyBuilder().setSeconds(60);
        cluster.put(volume.build());
        cluster.put(FilledVolumes.standbyCopy(volume));
        assertThat(page("volumes/db")).contains("has a standby copy from").doesNotContain("no longer updated");

        cluster.replace(
                cluster.state().volumes().get("db").toBuilder().clearPolicy().build());
        assertThat(page("volumes/db")).contains("has a standby copy from", "It is no longer updated.");
    }
}

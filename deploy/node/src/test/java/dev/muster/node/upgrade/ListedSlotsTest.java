package dev.muster.node.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Timestamps;
import dev.muster.api.UpdateStatus;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ListedSlotsTest {
    private final Simulation cluster = new Simulation(1);

    /** The first slot is in its delay, and the second one is under way. */
    private void listSlotsOfAnUpdate(boolean firstFailed) {
        cluster.nodes(3);
        cluster.create(Specs.replicated("web", 3).setUpdate(Specs.update(1, Duration.ofSeconds(10))));
        cluster.run(Duration.ofSeconds(30));
        cluster.trace().restart(cluster.now());
        var ran = Timestamps.of(cluster.now().plusSeconds(2));
        cluster.update("web", spec -> Specs.image(spec, "v2"));
        cluster.run(Duration.ofSeconds(13));
        var service = cluster.service("web").toBuilder();
        var progress = service.getUpdateProgressBuilder().clearRun();
        for (var task : cluster.tasks("web")) {
            if (task.getRevision() == 2) {
                cluster.replace(task.toBuilder().clearUpdate().build());
                var slot = progress.addSlotsBuilder().setSlot(task.getSlot()).setTaskId(task.getId());
                if (task.getSlot() == 1) {
                    slot.setRunningSince(ran).setFinishedAt(ran).setFailed(firstFailed);
                }
            }
        }
        cluster.replace(service.build());
    }

    private void convertAndRun() {
        var converted = ConvertedState.of(cluster.state(), new ListedSlots());
        for (var task : cluster.tasks("web")) {
            cluster.replace(converted.task(task.getId()).orElseThrow().toBuilder()
                    .setMeta(task.getMeta())
                    .build());
        }
        cluster.replace(converted.serviceNamed("web").orElseThrow().toBuilder()
                .setMeta(cluster.service("web").getMeta())
                .build());
        cluster.run(Duration.ofMinutes(2));
    }

    @Test
    void anUpdateGoesOnWithItsDelays() {
        listSlotsOfAnUpdate(false);

        convertAndRun();

        assertThat(cluster.trace().text()).endsWith("""
             13 s  web.2b to be running
             14 s  web.2b is running
             24 s  web.3b created, to be ready
             24 s  web.3a to be shutdown
             25 s  web.3a is shutdown
             25 s  web.3b to be running
             26 s  web.3b is running
             37 s  web completed: update completed
            """);
    }

    @Test
    void aFailedSlotStaysFailed() {
        listSlotsOfAnUpdate(true);

        convertAndRun();

        assertThat(cluster.service("web").getUpdateStatus().getState()).isEqualTo(UpdateStatus.State.PAUSED);
    }
}

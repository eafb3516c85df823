package dev.muster.worker;

import static dev.muster.worker.RealHost.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.StandaloneContainer.Phase;
import dev.muster.api.StandaloneSpec;
import dev.muster.worker.container.Standalone;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.task.StopOrder;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The steps of stand-alone containers on real containerd: needs root. */
@Tag("kernel")
class StandaloneRealTest {
    private static final StopOrder KILL = new StopOrder(Optional.of("KILL"), Optional.empty());

    private RealHost host;
    private WorkerNode worker;

    @BeforeEach
    void start() throws Exception {
        host = RealHost.make();
        worker = host.startWorker();
        worker.containers().node().images().ensure(host.image(), host.auth(), PullProgress.ignored());
    }

    @AfterEach
    void stop() throws Exception {
        if (host != null) {
            for (var container : worker.containers().standalones().all()) {
                container.remove(true, true);
            }
            worker.leave();
            worker.close();
            worker.clearHost();
            host.close();
        }
    }

    @Test
    void thePolicyRestartsAContainerUpToItsLimit() throws Exception {
        var spec = spec("sh", "-c", "exit 3");
        spec.getRestartBuilder().setName("on-failure").setMaximumRetryCount(2);
        var container = create(spec);

        container.start();
        await("the last run has ended", () -> container.now().getPhase() == Phase.RESTING);

        assertThat(container.now().getRuns()).isEqualTo(3);
        assertThat(container.until("not-running").exitCode()).isEqualTo(3);
    }

    @Test
    void autoRemovalSkipsARestartAndFollowsAStopByTheNextDaemon() throws Exception {
        var container = create(spec("sleep", "1000").setAutoRemove(true));
        container.start();
        container.restart(KILL);
        worker.close();
        worker = host.startWorker();
        var adopted = worker.containers().own("one", "");
        assertThat(adopted.now()).isEqualTo(container.now());

        assertThat(adopted.stop(KILL)).isTrue();
        await("removed", () -> worker.containers().standalones().all().isEmpty());

        assertThat(adopted.until("removed").exitCode()).isEqualTo(137);
    }

    @Test
    void aFailedStartByAUserIsNotTriedAgain() throws Exception {
        var spec = spec("/missing");
        spec.getRestartBuilder().setName("always");
        var container = create(spec);

        assertThatThrownBy(container::start).hasMessageContaining("/missing");

        assertThat(container.now().getPhase()).isEqualTo(Phase.RESTING);
        assertThat(container.until("not-running").exitCode()).isEqualTo(128);
    }

    private StandaloneSpec.Builder spec(String... command) {
        var spec = StandaloneSpec.newBuilder().setName("one");
        spec.getContainerBuilder().setImage(host.image().toString()).addAllCommand(List.of(command));
        spec.addNetworksBuilder().setTarget("none");
        return spec;
    }

    private Standalone create(StandaloneSpec.Builder spec) throws InterruptedException {
        return worker.containers().own(worker.containers().create(spec.build()), "");
    }
}

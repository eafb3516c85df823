package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.StorageCalls;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class NodeWaitTest {
    private static final String DRAIN = "node update --availability drain ";
    private static final String HELD = "waits { name: 'db.2' text: 'waits for db.1' unlimited: true }";

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start()
            .on(ControlCalls.getNode(), "")
            .on(StorageCalls.listStorage(), "")
            .on(StorageCalls.moveNodeVolumes(), "")
            .on(ControlCalls.updateNode(), "node { spec { availability: AVAILABILITY_DRAIN } }");

    private void progress(String text) {
        daemon.on(ControlCalls.getNodeProgress(), "availability: AVAILABILITY_DRAIN " + text);
    }

    @Test
    void aDrainThatIsDoneNamesWhatWaitsForTheNode() {
        progress("warnings: 'db.1 does not run'");

        assertThat(daemon.run(DRAIN + "--detach=false a"))
                .isEqualTo(new Run(0, "a\na can be switched off\n", "db.1 does not run\n"));
    }

    @Test
    void aTimeoutFailsWithWhatIsLeft() {
        progress(HELD);

        var run = daemon.run(DRAIN + "--timeout 1ms a");

        assertThat(run.status()).isEqualTo(124);
        assertThat(run.err()).contains("a cannot be switched off safely", "\ndb.2: waits for db.1");
    }

    @Test
    void aDetachedDrainWarnsOfATaskThatIsHeldBack() {
        progress(HELD);

        assertThat(daemon.run(DRAIN + "a"))
                .isEqualTo(new Run(0, "a\n", "db.2 keeps running on a, and waits for db.1\n"));
    }

    @Test
    void theWaitFailsIfSomebodyMakesTheNodeActive() {
        daemon.on(ControlCalls.getNodeProgress(), "");

        assertThat(daemon.run(DRAIN + "--detach=false a").err()).contains("was changed to Active meanwhile");
    }

    @Test
    void nothingIsChangedIfTheWaitIsImpossible() {
        assertThat(daemon.run("node update --availability pause --detach=false a")
                        .err())
                .contains("need --availability drain or active");
        assertThat(daemon.requests()).noneMatch(request -> request.path().endsWith("UpdateNode"));
    }
}

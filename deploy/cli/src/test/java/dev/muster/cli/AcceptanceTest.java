package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.api.call.ReleaseCalls;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AcceptanceTest {
    private static final String FILE = "services: {db: {image: postgres}}";
    private static final String RISK =
            "consequences { type: OTHER_DATA loss: true text: 'db leaves its data' accept: '/my db'"
                    + " advice: 'Keep it' service: 'db' }";
    private static final String REFUSAL = """
        db leaves its data. Keep it.
        This change would be refused. To go ahead anyway, add --accept '/my db'
        """;

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @BeforeEach
    void aManager() {
        daemon.on(NodeCalls.nodeInfo(), "control_available: true");
        daemon.on(ControlCalls.listServices(), "");
        daemon.on(ControlCalls.getService(), "service { id: 'd' spec { replicated { replicas: 1 } } }");
    }

    @Test
    void aDryRunShowsThePlanAndFailsAsTheChangeWould() {
        daemon.on(ControlCalls.applyStack(), "actions { action: UPDATE kind: KIND_SERVICE name: 'db' }" + RISK);
        daemon.on(ReleaseCalls.rollBackStack(), "plan { " + RISK + " }");

        Run run = daemon.run("stack deploy --dry-run -c - s", FILE);

        assertThat(run.out()).startsWith("! db leaves its data\n\n~ service db\n");
        assertThat(run.err()).isEqualTo(REFUSAL);
        assertThat(run.status()).isOne();
        assertThat(daemon.run("stack diff -c - s", FILE).status()).isEqualTo(2);
        assertThat(daemon.run("stack diff --format json -c - s", FILE).out()).contains("\"Accept\":\"/my db\"");
        assertThat(daemon.run("stack rollback --dry-run s").err()).isEqualTo(REFUSAL);
    }

    @Test
    void aDryRunThatAcceptsEverythingSucceeds() {
        daemon.on(ControlCalls.applyStack(), RISK.replace("/my db", "data"));

        Run run = daemon.run("stack deploy --dry-run --accept data -c - s", FILE);

        assertThat(run.status()).isZero();
        assertThat(run.err()).isEmpty();
        assertThat(daemon.sent(ControlCalls.applyStack()).getAcceptedList()).containsExactly("data");
        assertThat(daemon.run("stack diff --accept data -c - s", FILE).status()).isZero();
    }

    @Test
    void aNameIsUnusedOnlyIfNoServiceOfTheCommandNeedsIt() {
        daemon.on(ControlCalls.updateService(), RISK.replace("/my db", "data"));

        Run run = daemon.run("service scale -d --accept data --accept typo db=2 web=2");

        assertThat(run.err())
                .containsOnlyOnce("has no effect")
                .endsWith("--accept typo has no effect: nothing with this name needs it\n");
    }
}

package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.api.call.StorageCalls;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The daemon refuses every change with "reached", so the output shows whether a command got that far. */
class DataQuestionsTest {
    private static final String MANAGER =
            "state: LOCAL_ACTIVE control_available: true node_id: 'n1' hostname: 'host1' ";

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @BeforeEach
    void answer() {
        List.of(
                        StorageCalls.restoreVolume(),
                        StorageCalls.promoteVolume(),
                        StorageCalls.adoptVolume(),
                        StorageCalls.forgetVolume(),
                        StorageCalls.removeBackupTarget(),
                        ControlCalls.removeNode(),
                        NodeCalls.init(),
                        NodeCalls.leave(),
                        NodeCalls.restore())
                .forEach(call -> daemon.refuse(call, 400, "invalid_argument", "reached"));
        daemon.raw("/volumes/db", _ -> FakeDaemon.refusal(400, "invalid_argument", "reached"))
                .on(StorageCalls.previewStorage(), "operations { type: RESTORE } warnings: 'db loses 3 hours'")
                .on(ControlCalls.getNode(), "node { id: 'n2' }")
                .on(StorageCalls.listStorage(), """
                    volumes { name: 'db' home: 'n1' policy { schedule: '@daily' } } volumes { name: 'moved' home: 'n2' }
                    leaving { removal: 'tasks start with empty volumes' }""");
    }

    private void self(String text) {
        daemon.on(NodeCalls.nodeInfo(), text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        volume restore db              | 1 | db loses 3 hours
        volume restore --missing       | 1 | db loses 3 hours
        volume promote --force db      | 1 | db loses 3 hours
        volume adopt db host2          | 1 | db loses 3 hours
        volume forget db               | 1 | db loses 3 hours
        volume rm db                   | 1 | volume db on host1, which is its newest. It has no backup.
        backup target --rm             | 1 | ! db is no longer backed up
        node rm host2                  | 1 | tasks start with empty volumes
        swarm leave --force            | 1 | host1 is the only manager
        swarm init --force-new-cluster | 2 | The other managers (10.0.0.2:2377) are taken out
        swarm restore state.backup     | 0 | a cluster with the state in state.backup
        """)
    void onlyAPersonIsAskedAndOnlyYesGoesOn(String command, int managers, String consequence) {
        self(
                managers == 0
                        ? "state: LOCAL_INACTIVE"
                        : MANAGER + "managers: " + managers
                                + " remote_managers { node_id: 'n1' address: '10.0.0.1:2377' }"
                                + " remote_managers { node_id: 'n2' address: '10.0.0.2:2377' }");

        var declined = daemon.onTerminal(command, "");
        assertThat(declined.out()).contains(consequence).endsWith("? [y/N] ");
        assertThat(declined.err()).contains("cancelled").doesNotContain("reached");
        assertThat(declined.status()).isEqualTo(1);

        assertThat(daemon.onTerminal(command, "y").err()).contains("reached");
        assertThat(List.of(daemon.run(command), daemon.onTerminal(command + " --yes", "")))
                .allSatisfy(run -> {
                    assertThat(run.out()).isEmpty();
                    assertThat(run.err()).contains("reached");
                });
    }

    @ParameterizedTest
    @CsvSource({
        "volume restore --as copy db",
        "volume rm moved",
        "volume adopt db host1",
        "swarm init --force-new-cluster"
    })
    void nobodyIsAskedIfNothingIsLost(String command) {
        self(MANAGER + "managers: 1");
        daemon.on(StorageCalls.previewStorage(), "operations { type: ADOPT }");

        assertThat(daemon.onTerminal(command, "").out()).isEmpty();
    }

    @Test
    void aRestoreWhosePreviewFindsNothingIsNotSent() {
        daemon.on(StorageCalls.previewStorage(), "refusals: 'try again'");

        assertThat(daemon.onTerminal("volume restore --missing", "y").err())
                .contains("try again")
                .doesNotContain("reached");
    }

    @Test
    void onlyNewWarningsFollowTheAnswer() {
        var answer = "operations { type: RESTORE } warnings: 'db loses writes (%d seconds)' ";
        daemon.on(StorageCalls.previewStorage(), answer.formatted(3))
                .on(StorageCalls.restoreVolume(), answer.formatted(9) + "warnings: 'news'");

        assertThat(daemon.onTerminal("volume restore -d db", "y").err()).isEqualTo("news\n");
    }
}

package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.call.ControlCalls;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ServiceHistoryTest {
    @AutoClose
    private final FakeDaemon daemon =
            FakeDaemon.start().on(ControlCalls.getService(), "service { id: \"sid\" meta { version: 7 } }");

    @Test
    void showsEachRevisionWithItsChanges() {
        daemon.on(ControlCalls.serviceHistory(), """
            versions {
              revision: 2 current: true created_at { seconds: 1772362800 } actor { name: "ann" address: "10.0.0.7" }
              changes { field: "image" before: "nginx:1" after: "nginx:2" }
              changes { field: "environment.KEY" after: "" hidden: true }
            }
            versions { revision: 1 created_at { seconds: 1772359200 } }
            """);

        assertThat(daemon.run("service history web").out()).isEqualTo("""
            revision 2 (current), About an hour ago, by ann from 10.0.0.7
                ~ image: nginx:1 -> nginx:2
                + environment.KEY
            revision 1, 2 hours ago
            """);
        assertThat(daemon.run("service history --format {{.Revision}}|{{.User}} web")
                        .out())
                .isEqualTo("2|ann\n1|\n");
    }

    @Test
    void rollbackNamesTheRevision() {
        daemon.on(ControlCalls.updateService(), "");

        assertThat(daemon.run("service rollback --detach --to 3 web").out()).isEqualTo("web\n");
        var sent = daemon.sent(ControlCalls.updateService());
        assertThat(sent.getRollback()).isTrue();
        assertThat(sent.getToRevision()).isEqualTo(3);
    }

    @Test
    void aRollbackWithoutAPreviousSpecPointsToTheRevisions() {
        daemon.refuse(
                ControlCalls.updateService(), 400, "failed_precondition", "service s does not have a previous spec");

        assertThat(daemon.run("service rollback web")).isEqualTo(new Run(1, "", """
            Error response from daemon: service s does not have a previous spec
            To return to an earlier revision: `muster service rollback --to REVISION web`. `muster service history web` lists them.
            """));
    }
}

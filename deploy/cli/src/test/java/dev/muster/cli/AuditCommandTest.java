package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.call.ControlCalls;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class AuditCommandTest {
    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @Test
    void tellsWhoHasDoneWhat() {
        daemon.on(ControlCalls.listAudit(), """
            entries {
              meta { created_at { seconds: 1772366400 } }
              actor { name: "ann" address: "10.0.0.7" }
              action: "UpdateService"
              subjects { kind: KIND_SERVICE id: "sid" name: "web" }
              subjects { kind: KIND_NODE id: "nid" }
            }
            entries { meta { created_at { seconds: 1772366400 } } actor { name: "root" } action: "Shell" result: "exit 3" }
            """);

        assertThat(daemon.run("audit --format {{.User}}|{{.From}}|{{.Action}}|{{.Object}}|{{.Result}}")
                        .out()
                        .lines())
                .containsExactly("ann|10.0.0.7|UpdateService|service web, node nid|done", "root|local|Shell||exit 3");
        assertThat(daemon.run("audit").out()).startsWith("TIME");
    }

    @Test
    void asksOnlyForWhatIsWanted() {
        daemon.on(ControlCalls.listAudit(), "");
        daemon.run("audit --last 7 --since 2026-03-01T00:00:00Z -f actor=ann");
        var sent = daemon.sent(ControlCalls.listAudit());
        assertThat(sent.getLimit()).isEqualTo(7);
        assertThat(sent.getSince().getSeconds()).isEqualTo(1772323200);
        assertThat(sent.getFilters(0).getKey()).isEqualTo("actor");
    }
}

package dev.muster.cli;

import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.RollBackStackRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.HealthCalls;
import dev.muster.api.call.ReleaseCalls;
import dev.muster.api.call.StorageCalls;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The commands that show health and deploys. */
class StatusTest {
    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    private void health(String text) {
        daemon.on(HealthCalls.getHealth(), text);
    }

    @Test
    void onlySomethingThatFailsGivesExitCode1() {
        health("nodes: 1 services: 2 feature_level: 12 in_progress: 'web is updating'");
        assertThat(daemon.run("status").out())
                .isEqualTo("ACTIVE   web is updating\nNo problems: 1 node, 2 services, feature level 12.\n");
        health("problems { topic: DEPLOY name: 'shop' text: 'was rolled back' why: 'Why.' fix: 'Fix.' }");
        assertThat(daemon.run("status").out())
                .isEqualTo("WARNING  shop was rolled back\n         Why.\n         Fix.\n");
        assertThat(daemon.run("status").status()).isZero();
        health("problems { topic: SERVICE severity: FAILING name: 'web' reason { code: OUT_OF_MEMORY } }");
        var json = daemon.run("status --format json");
        assertThat(json.out()).contains("\"Severity\":\"failing\"", "\"Reason\":\"out_of_memory\"");
        assertThat(json.status()).isEqualTo(1);
    }

    @Test
    void theEffectsOfALostNodeAreSaidOnce() {
        health("""
    problems { topic: NODE id: 'n2' name: 'node-2' text: 'is down' why: 'It is silent. app fails over. db is missing '
      'tasks. db has 0 of 1 running. Its volume is there. The cluster cannot lose another manager.' }
    problems { topic: SERVICE lost_node: 'n2' name: 'db' text: 'has 0 of 1 running' why: 'Its volume is there.' }
    problems { topic: FAILOVER lost_node: 'n2' name: 'app' text: 'fails over' why: 'It loses writes.' }
    problems { topic: MANAGERS lost_node: 'n2' name: 'The cluster' text: 'cannot lose another manager' }""");
        assertThat(daemon.run("status").out()).isEqualTo("""
    WARNING  node-2 is down
             It is silent. db is missing tasks.
    WARNING  db has 0 of 1 running
             Its volume is there.
    WARNING  app fails over
             It loses writes.
    WARNING  The cluster cannot lose another manager
    """);
    }

    @Test
    void onlyATerminalGetsWrappedLinesAndCommandsStayWhole() {
        String why =
                "It sends no heartbeats, and was marked as down at 10:02 UTC. Run `systemctl restart musterd` there.";
        String script = "copy=$(ls /var/lib/muster/volumes/old | head -1); if [ -d $copy ]; then echo $copy; fi";
        health("problems { name: 'node-2' text: 'is down' why: '" + why + "' fix: 'Check the host. If it is lost"
                + " permanently, remove it: muster node rm --force 8f3k. Then wait.\\nTo find its data: " + script
                + "' }");
        assertThat(daemon.onTerminal("status", "").out()).isEqualTo("""
    WARNING  node-2 is down
             It sends no heartbeats, and was marked as down at 10:02 UTC. Run
             `systemctl restart musterd` there.
             Check the host. If it is lost permanently, remove it:
             muster node rm --force 8f3k. Then wait.
             To find its data:
             %s
    """.formatted(script));
        assertThat(daemon.run("status").out().lines()).hasSize(4).contains("         " + why);
    }

    @Test
    void aFailoverHasALineUnlessAProblemSaysTheSame() {
        var failover =
                "failovers { service: 'db' text: 'would not fail over' obstacle: 'Why.' past: 'New.' past: 'Old.' }";
        health(failover);
        assertThat(daemon.run("status").out())
                .startsWith("FAILOVER db would not fail over. Why.\n         New.\nNo other problems");
        health(failover + "problems { topic: FAILOVER name: 'db' text: 'would not fail over' }");
        assertThat(daemon.run("status").out()).isEqualTo("WARNING  db would not fail over\n");

        daemon.on(StorageCalls.getBackupStatus(), failover + "volumes { name: 'nfs' services: 'db' }");
        assertThat(daemon.run("backup status").out())
                .endsWith("\n\nFAILOVER db would not fail over. Why.\n         New.\n         Old.\n");
        assertThat(daemon.run("backup status --format json").out().lines())
                .hasSize(2)
                .last()
                .asString()
                .contains("\"Failover\":\"db would not fail over. Why. New. Old.\"");
    }

    @Test
    void aRollbackAppliesThePlanThatItHasShown() {
        daemon.on(ReleaseCalls.rollBackStack(), """
            to: 3 plan { plan_id: "p" warnings: "a migration has run" actions { action: REMOVE kind: KIND_SECRET name: "s_key" } }
            """);
        var shown = daemon.run("stack rollback --dry-run s");
        assertThat(shown.out() + shown.err()).contains("Rollback to deploy 3", "- secret s_key", "a migration has run");
        assertThat(daemon.sent(ReleaseCalls.rollBackStack()).getDryRun()).isTrue();
        daemon.run("stack rollback s");
        assertThat(daemon.requests().getLast().read(ReleaseCalls.rollBackStack().requests()))
                .isEqualTo(
                        message("name: 's' to: 3 plan_id: 'p' shows_consequences: true", RollBackStackRequest.class));
    }

    @Test
    void theListOfServicesTellsTwoBuildsOfATagApartAndNamesProblems() {
        daemon.on(ControlCalls.listServices(), """
            services { id: "a" spec { annotations { name: "a" } task { container { image: "app:1@sha256:%s" } } } }
            services { id: "b" spec { annotations { name: "b" } task { container { image: "app:1@sha256:%s" } } } }
            problems { key: "b" value: "rolled back" }
            """.formatted("1".repeat(64), "2".repeat(64)));
        assertThat(daemon.run("service ls").out().lines())
                .map(line -> line.replaceFirst(".*(PORTS|app:1) +", "").strip())
                .containsExactly("BUILD          PROBLEM", "111111111111", "222222222222   rolled back");
    }

    @Test
    void theBackupStatusFailsForDataWithoutABackup() {
        daemon.on(
                StorageCalls.getBackupStatus(),
                "state { needs_backup: true outside_at {} } volumes { name: 'empty' } volumes { name: 'db' needs_backup: true }");

        var run = daemon.run("backup status");

        assertThat(run.status()).isOne();
        assertThat(run.err()).endsWith("missing, overdue or incomplete: db\n");
    }
}

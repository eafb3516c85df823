package dev.muster.cli;

import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ListServicesRequest;
import dev.muster.api.call.ControlCalls;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceListTest {
    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @Test
    void listShowsModesReplicasAndPorts() {
        daemon.on(ControlCalls.listServices(), """
            services { id: "bbbbbbbbbbbbbbbbbbbbbbbbb" spec { annotations { name: "web10" } replicated { replicas: 3 } task { container { image: "nginx:1@sha256:0" } placement { max_replicas: 2 } } } endpoint { ports { target_port: 80 published_port: 80 } } }
            services { id: "aaaaaaaaaaaaaaaaaaaaaaaaa" spec { annotations { name: "web9" } global {} task { container { image: "x" } } } }
            services { id: "ccccccccccccccccccccccccc" spec { annotations { name: "job" } replicated_job { total_completions: 5 } } }
            counts { key: "bbbbbbbbbbbbbbbbbbbbbbbbb" value { running: 2 desired: 3 } }
            counts { key: "ccccccccccccccccccccccccc" value { running: 1 desired: 1 completed: 2 } }
            """);
        assertThat(daemon.run("service ls --filter label=a --filter label=b").out())
                .isEqualTo("""
            ID             NAME      MODE             REPLICAS               IMAGE     PORTS
            cccccccccccc   job       replicated job   1/1 (2/5 completed)             \s
            aaaaaaaaaaaa   web9      global           0/0                    x        \s
            bbbbbbbbbbbb   web10     replicated       2/3 (max 2 per node)   nginx:1   *:80->80/tcp
            """);
        assertThat(daemon.sent(ControlCalls.listServices()))
                .isEqualTo(message(
                        "filters { key: \"label\" values: \"a\" values: \"b\" } with_problems: true",
                        ListServicesRequest.class));
        assertThat(daemon.run("service ls -q").out()).isEqualTo("cccccccccccc\naaaaaaaaaaaa\nbbbbbbbbbbbb\n");
        assertThat(daemon.run("service ls --format {{.Name}}={{.Replicas}}").out())
                .startsWith("job=1/1 (2/5 completed)\n");
        assertThat(daemon.run("service ls --format {{.Bogus}}").status()).isEqualTo(64);
    }

    @Test
    void lsTellsOfUpdatesThatArePaused() {
        daemon.on(ControlCalls.listServices(), """
            services { id: "a" spec { annotations { name: "api" } replicated { } } update_status { state: PAUSED } }
            services { id: "b" spec { annotations { name: "db" } replicated { } } update_status { state: COMPLETED } }
            counts { key: "a" value { running: 1 desired: 2 } }
            counts { key: "b" value { running: 1 desired: 1 } }
            """);
        assertThat(daemon.run("service ls --format {{.Name}}={{.Replicas}}").out())
                .isEqualTo("api=1/2 (update paused)\ndb=1/1\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        UPDATING                                                | ANY        | RUNNING PREPARING | 1/1 (updating)
        UPDATING                                                | ANY        | RUNNING PENDING   | 1/1 (update waiting)
        UPDATING reason { code: WAITS_FOR_SERVICE }             | ANY        | RUNNING           | 1/1 (update waiting)
        ROLLBACK_STARTED                                        | ANY        | FAILED PREPARING  | 0/1 (rolling back)
        ROLLBACK_STARTED                                        | ANY        | RUNNING PENDING   | 1/1 (rollback waiting)
        ROLLBACK_COMPLETED                                      | ANY        | FAILED RUNNING    | 1/1
        UNKNOWN                                                 | NONE       | COMPLETE          | 0/1
        UNKNOWN                                                 | NONE       | FAILED            | 0/1 (1 failed)
        UNKNOWN                                                 | ON_FAILURE | FAILED READY      | 0/1 (1 failed)
        UNKNOWN                                                 | ON_FAILURE | FAILED COMPLETE   | 0/1
        PAUSED                                                  | NONE       | COMPLETE REJECTED | 0/1 (1 failed) (update paused)
        """)
    void lsMarksAServiceThatHasNotSettled(String update, String restart, String states, String replicas) {
        String service =
                "services { id: 'a' update_status { state: " + update + " } spec { task { restart { condition: "
                        + restart + " } } } } counts { key: 'a' value { desired: 1 running: "
                        + (states.contains("RUNNING") ? 1 : 0) + " } }";
        daemon.on(ControlCalls.listServices(), service);
        var tasks = new StringBuilder();
        int created = 0;
        for (String state : states.split(" ", -1)) {
            tasks.append("tasks { service_id: 'a' slot: 1 desired_state: TASK_RUNNING meta { created_at { seconds: "
                    + ++created + " } } status { err: 'e' state: TASK_" + state + " } } ");
        }
        daemon.on(ControlCalls.listTasks(), tasks.toString());
        assertThat(daemon.run("service ls --format {{.Replicas}}").out()).isEqualTo(replicas + "\n");
    }

    @Test
    void lsMarksTheOldTasksThatACompletedUpdateHasLeft() {
        daemon.on(ControlCalls.listServices(), """
            services { id: 'a' revision: 2
              update_status { state: COMPLETED completed_at {} message: 'update completed; 1 task has failed'
                reason { code: SOME_TASKS_FAILED } } }
            counts { key: 'a' value { desired: 2 running: 2 } }
            """);
        daemon.on(ControlCalls.listTasks(), """
            tasks { service_id: 'a' slot: 1 revision: 2 desired_state: TASK_RUNNING status { state: TASK_RUNNING } }
            tasks { service_id: 'a' slot: 2 revision: 1 desired_state: TASK_RUNNING status { state: TASK_RUNNING } }
            tasks { service_id: 'a' slot: 2 revision: 2 desired_state: TASK_SHUTDOWN status { state: TASK_REJECTED } }
            """);
        assertThat(daemon.run("service ls --format {{.Replicas}}").out()).isEqualTo("2/2 (1 not updated)\n");
    }
}

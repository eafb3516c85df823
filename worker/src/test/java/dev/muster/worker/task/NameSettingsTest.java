package dev.muster.worker.task;

import static dev.muster.api.TaskState.TASK_RUNNING;
import static dev.muster.worker.task.TaskLab.container;
import static dev.muster.worker.task.TaskLab.task;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.DnsConfig;
import dev.muster.api.Driver;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a node adds to a container's name resolution, and which hostnames it runs. */
class NameSettingsTest {

    @Test
    void theNodesDnsSettingsFillOnlyWhatTheContainerLeavesOut() {
        var node = DnsConfig.newBuilder()
                .addNameservers("10.0.0.53")
                .addSearch("corp")
                .addOptions("rotate");
        var defaults = new ContainerDefaults(
                Driver.getDefaultInstance(),
                List.of(),
                node.build(),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of());
        var own = container().setDns(DnsConfig.newBuilder().addSearch("own"));

        assertThat(defaults.withDns(own.build()).getDns())
                .isEqualTo(node.setSearch(0, "own").build());
    }

    @Test
    void onlyAHostnameThatTheManagersCouldNotJudgeIsRejected() {
        var node = new NodeFacts("odd host", "linux", "x86_64");
        var stored = task(1, TASK_RUNNING, container().setHostname("odd host").build());
        var filled = task(
                1, TASK_RUNNING, container().setHostname("{{.Node.Hostname}}").build());

        assertThat(new TaskTemplates(stored, node).problemOfHostname("odd host"))
                .isEmpty();
        assertThat(new TaskTemplates(filled, node).problemOfHostname("odd host"))
                .isPresent();
    }
}

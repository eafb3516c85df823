package dev.muster.node.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.container.ContainerIds;
import dev.muster.worker.task.TaskDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeFilesTest {
    @TempDir
    Path data;

    @TempDir
    Path run;

    private static Path write(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, "content");
    }

    @Test
    void aNewNodeHasNothingToConvert() {
        NodeFiles.convert(data, run.resolve("missing"));

        assertThat(data).isEmptyDirectory();
        assertThat(run).isEmptyDirectory();
    }

    @Test
    void deletesTheRehearsalGroupAndKeepsTheLog() throws IOException {
        write(data.resolve("manager/rehearsal/group/current/log_0-1"));
        var log = write(data.resolve("manager/log/group/current/log_0-1"));

        NodeFiles.convert(data, run);

        assertThat(data.resolve("manager/rehearsal")).doesNotExist();
        assertThat(log).exists();
    }

    @Test
    void theWorkerFindsTheNetworkFilesOfAnOldContainerAlsoAfterAnInterruptedConversion() throws IOException {
        var top = run.resolve("tasks/task1/network");
        var hosts = write(top.resolve("hosts"));
        var resolver = write(top.resolve("resolv.conf"));
        var place = Files.createDirectories(top.resolve("containers").resolve(ContainerIds.of("task1")));
        Files.createLink(place.resolve("hosts"), hosts);

        NodeFiles.convert(data, run);
        NodeFiles.convert(data, run);

        var tasks = TaskDirectories.open(data.resolve("tasks"), run.resolve("tasks"));
        assertThat(Files.isSameFile(tasks.networkFile("task1", "hosts").orElseThrow(), hosts))
                .isTrue();
        assertThat(Files.isSameFile(tasks.networkFile("task1", "resolv.conf").orElseThrow(), resolver))
                .isTrue();
    }
}

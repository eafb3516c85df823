package dev.muster.worker.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Mount;
import dev.muster.api.TaskState;
import dev.muster.api.container.ContainerIds;
import dev.muster.worker.container.Containers;
import dev.muster.worker.runtime.ContainerMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("kernel")
class OwnSocketTest {
    @Test
    void aMigratedServiceGetsTheDaemonsSocketInThePlaceOfDockers(@TempDir Path directory) throws IOException {
        try (var lab = new TaskLab(directory).withNetworks();
                var controllers = new TaskControllers(lab.services, new TaskLab.Reports())) {
            var own = Files.createFile(lab.services.socket());
            var mount = Mount.newBuilder()
                    .setType(Mount.Type.BIND)
                    .setSource("/var/run/docker.sock")
                    .setTarget("/api");
            var task = TaskLab.task(
                    1,
                    TaskState.TASK_RUNNING,
                    TaskLab.container().addMounts(mount).build());
            var revision = task.revision()
                    .map(one -> one.toBuilder().setFromSwarm(true).build());

            controllers.assign(
                    new AssignedTask(task.task(), revision, Map.of(), Map.of(), Map.of(), task.defaultLogDriver()));

            TaskLab.await(
                    "running",
                    () -> controllers
                            .status(task.id())
                            .filter(status -> status.getState() == TaskState.TASK_RUNNING)
                            .isPresent());
            assertThat(lab.runtime.plan(ContainerIds.of(task.id())).mounts())
                    .filteredOn(one -> one.target().equals("/api"))
                    .extracting(one -> ((ContainerMount.Bind) one).source())
                    .containsExactly(own);
            // The next daemon finds the mounts to renew there.
            assertThat(new Containers(lab.services, () -> controllers, Optional.empty())
                            .all()
                            .getFirst()
                            .mounts())
                    .extracting(Mount::getSource)
                    .containsExactly(own.toString());
        }
    }
}

package dev.muster.worker.agent;

import static dev.muster.worker.task.TaskLab.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Generation;
import dev.muster.worker.task.TaskControllers;
import dev.muster.worker.task.TaskLab;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("kernel")
class AssignmentApplierTest {
    @Test
    void closingWaitsForThePassThatIsUnderWay(@TempDir Path directory) throws InterruptedException {
        try (var lab = new TaskLab(directory);
                var controllers = new TaskControllers(lab.services, new TaskLab.Reports())) {
            var applier = new AssignmentApplier(
                    lab.journal,
                    controllers,
                    lab.services.networks(),
                    (_, _) -> lab.network,
                    lab.services.proxy(),
                    () -> {});
            applier.start(AssignmentSet.EMPTY);
            var held = new Semaphore(0);
            applier.offer(new AssignmentApplier.Target(
                    AssignmentSet.EMPTY, Generation.getDefaultInstance(), _ -> held.acquireUninterruptibly(), true));
            await("a pass under way", held::hasQueuedThreads);

            var closing = Thread.ofVirtual().start(applier::close);
            boolean closedDuringThePass = closing.join(Duration.ofMillis(200));
            held.release();
            closing.join();

            assertThat(closedDuringThePass).isFalse();
        }
    }
}

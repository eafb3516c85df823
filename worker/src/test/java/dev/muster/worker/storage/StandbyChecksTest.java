package dev.muster.worker.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Ids;
import dev.muster.api.Mount;
import dev.muster.api.PrepareWork;
import dev.muster.api.StandbyCheck;
import dev.muster.api.StandbyWork;
import dev.muster.api.TaskState;
import dev.muster.api.image.ImageReference;
import dev.muster.host.Backoff;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.task.FakeImages;
import dev.muster.worker.task.TaskLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("kernel")
class StandbyChecksTest {
    private static final StandbyCheck READY = StandbyCheck.getDefaultInstance();

    @AutoClose
    private StorageLab node;

    private FakeImages images;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        node = new StorageLab("node1", directory);
        images = (FakeImages) node.tasks.services.images();
    }

    private static StandbyWork work(ContainerSpec.Builder container) {
        return StandbyWork.newBuilder()
                .setRevisionId("db.1")
                .setContainer(container)
                .build();
    }

    private static void awaitResult(Supplier<Map<String, StandbyCheck>> results, Predicate<StandbyCheck> wanted) {
        await().atMost(StorageLab.DEADLINE)
                .until(() -> results.get().values().stream().anyMatch(wanted));
    }

    @Test
    void keepsAndReportsTheImagesWhileTheWorkIsAssigned() {
        images.add("migrate:1", FakeImages.config());
        var container = TaskLab.container();
        container.getHooksBuilder().addPreStartBuilder().setImage("migrate:1");

        node.assign(StorageLab.work().setStandby(work(container)));
        awaitResult(() -> node.storage.describe().getStandbyChecksMap(), READY::equals);
        assertThat(images.standby().names()).hasSize(2);

        node.storage.executor().assign(Map.of());
        await().atMost(StorageLab.DEADLINE).until(() -> images.standby().names().isEmpty());
        assertThat(node.storage.describe().getStandbyChecksMap()).isEmpty();
    }

    @Test
    void noticesWhatComesAndGoes(@TempDir Path directory) throws IOException {
        var source = directory.resolve("source");
        var container = TaskLab.container().setImage("app:1");
        container
                .addMountsBuilder()
                .setType(Mount.Type.BIND)
                .setSource(source.toString())
                .setTarget("/in");
        var checks = new StandbyChecks(node.tasks.services, new Backoff(Duration.ofMillis(10), Duration.ofMillis(20)));
        try (var thread = Executors.newVirtualThreadPerTaskExecutor()) {
            var _ = thread.submit(() -> {
                checks.serve(work(container));
                return null;
            });
            try {
                awaitResult(
                        checks::results,
                        check -> check.getLacksImage() && check.getProblem().contains("app:1"));
                images.add("app:1", FakeImages.config());
                awaitResult(
                        checks::results,
                        check -> !check.getLacksImage() && check.getProblem().contains(source.toString()));
                Files.createDirectory(source);
                awaitResult(checks::results, READY::equals);
                Files.delete(source);
                awaitResult(checks::results, check -> !check.equals(READY));
            } finally {
                thread.shutdownNow();
            }
        }
    }

    @Test
    void theCheckAndTheStartOfAFailoverAskNoRegistryForATag() throws InterruptedException {
        var tag = ImageReference.parse("app:1");
        var digest = "sha256:" + "a".repeat(64);
        images.add(tag.withDigest(digest).toString(), FakeImages.config());
        images.fail("app:1", new ImageFailure(ImageFailure.Kind.NOT_FOUND, "the registry was asked"));
        var container = TaskLab.container().setImage("app:1").build();
        var task = TaskLab.task(1, TaskState.TASK_RUNNING, container);
        var revision = Ids.revision(task.task());
        images.standby()
                .keep(revision, tag, new ImageHandle(tag.name() + "@" + digest, digest, digest, FakeImages.config()));
        var prepare = PrepareWork.newBuilder().putContainers("db", container);

        assertThat(node.run(StorageLab.work().setPrepare(prepare.putRevisionIds("db", "other.1"))))
                .contains("the registry was asked");
        assertThat(node.run(StorageLab.work().setPrepare(prepare.putRevisionIds("db", revision))))
                .isEmpty();
        node.controllers.assign(task);
        await().atMost(StorageLab.DEADLINE)
                .until(() -> node.controllers.running().containsKey(task.id()));
    }
}

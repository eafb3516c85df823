package dev.muster.worker.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.muster.api.BackupWork;
import dev.muster.api.StorageWork;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StorageExecutorTest {
    private static StorageWork backup(String id, String volume) {
        return StorageLab.work(volume)
                .setId(id)
                .setBackup(BackupWork.getDefaultInstance())
                .build();
    }

    @Test
    void aWithdrawnWorkIsInterruptedAndEndsBeforeTheNextOnItsVolume(@TempDir Path directory) throws Exception {
        var steps = new CopyOnWriteArrayList<String>();
        var mayEnd = new Semaphore(0);
        try (var executor = new StorageExecutor(new StorageLayout(directory))) {
            executor.handle(StorageWork.KindCase.BACKUP, (work, _) -> {
                steps.add(work.getId());
                try {
                    new CountDownLatch(work.getId().equals("first") ? 1 : 0).await();
                } catch (InterruptedException e) {
                    mayEnd.acquire();
                    steps.add("interrupted");
                }
            });
            executor.assign(Map.of("first", backup("first", "db")));
            await().atMost(StorageLab.DEADLINE).until(() -> steps.contains("first"));

            executor.assign(Map.of("second", backup("second", "db"), "other", backup("other", "log")));

            await().atMost(StorageLab.DEADLINE).until(() -> steps.contains("other"));
            mayEnd.release();
            await().atMost(StorageLab.DEADLINE).until(() -> steps.contains("second"));
            assertThat(steps).containsExactly("first", "other", "interrupted", "second");
        }
    }
}

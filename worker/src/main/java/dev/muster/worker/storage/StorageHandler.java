package dev.muster.worker.storage;

import dev.muster.api.StorageReport;
import dev.muster.api.StorageWork;
import java.io.IOException;

/** Does one kind of work, on the work's own thread, which is interrupted when the work is no longer assigned. */
@FunctionalInterface
public interface StorageHandler {
    /**
     * Must be safe to repeat after a crash at any point.
     *
     * @param report takes the results
     * @throws WorkFailure with the error to report
     */
    void run(StorageWork work, StorageReport.Builder report) throws IOException, InterruptedException;
}

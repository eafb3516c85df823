package dev.muster.worker.log;

import java.io.IOException;

/** The output of a container that runs several times: one log for all runs. Thread safe; throws {@link LogFailure}. */
public final class PersistentOutput {
    private final SpooledLog log;
    private final String uri;

    PersistentOutput(SpooledLog log, String uri) {
        this.log = log;
        this.uri = uri;
    }

    /** Creates the process of a run, without starting it. */
    public interface Creation<T> {
        /** Takes the value for {@code ContainerPlan.logUri}. */
        T create(String uri) throws InterruptedException;
    }

    /**
     * Call it before each run. An OCI runtime that refuses also writes why to the container's standard error. Attached
     * clients get the reason as the answer to their start, so their output ends without it.
     */
    public <T> T begin(Creation<T> creation) throws InterruptedException {
        try {
            log.renew();
            log.pause();
            boolean created = false;
            try {
                T result = creation.create(uri);
                created = true;
                return result;
            } finally {
                log.resume(created);
            }
        } catch (IOException e) {
            throw LogSpool.failure("cannot prepare the container's log", e);
        }
    }

    /** Call it after each run. False while an attached client is still far behind. */
    public boolean finish() throws InterruptedException {
        try {
            return log.finish();
        } catch (IOException e) {
            throw LogSpool.failure("cannot collect the container's last output", e);
        }
    }

    /** The container's output from now until the end of this run, or of the next run if it is not running. */
    public OutputTap tap() {
        try {
            return log.tap();
        } catch (IOException e) {
            throw LogSpool.failure("cannot follow the container's output", e);
        }
    }
}

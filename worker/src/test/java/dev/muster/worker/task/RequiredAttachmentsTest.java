package dev.muster.worker.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.AttachContainersResponse.Answer;
import dev.muster.api.ContainerAttachment;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RequiredAttachmentsTest {
    private static final ContainerAttachment REQUEST =
            ContainerAttachment.newBuilder().setRun("run").build();

    private final RequiredAttachments attachments = new RequiredAttachments();

    /** The manager stores one report for each permit. */
    private final Semaphore commits = new Semaphore(1);

    private final Thread session = Thread.ofVirtual().unstarted(this::report);
    private final Thread release = Thread.ofPlatform().daemon().unstarted(() -> attachments.set("run", List.of()));
    private volatile List<ContainerAttachment> stored = List.of();

    private void report() {
        try {
            attachments.report(false, wanted -> {
                commits.acquireUninterruptibly();
                stored = wanted;
                return wanted.stream().map(_ -> Answer.getDefaultInstance()).toList();
            });
        } catch (InterruptedException e) {
            // The session is over.
        }
    }

    @BeforeEach
    void attach() throws InterruptedException {
        session.start();
        attachments.acquire(REQUEST, Duration.ofMinutes(1));
    }

    @AfterEach
    void endSession() throws InterruptedException {
        commits.release();
        session.interrupt();
        session.join();
    }

    private Thread.State beginRelease() {
        release.start();
        TaskLab.await(
                "the release ends or waits",
                () -> !release.isAlive() || release.getState() == Thread.State.TIMED_WAITING);
        return release.getState();
    }

    @Test
    void aReleaseReturnsWhenTheManagerHasStoredIt() throws InterruptedException {
        assertThat(beginRelease()).isNotEqualTo(Thread.State.TERMINATED);
        assertThat(stored).containsExactly(REQUEST);

        commits.release();
        release.join();

        assertThat(stored).isEmpty();
    }

    @Test
    void withoutASessionAReleaseDoesNotWait() throws InterruptedException {
        endSession();

        assertThat(beginRelease()).isEqualTo(Thread.State.TERMINATED);
    }
}

package dev.muster.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("kernel")
class ThreadPriorityTest {
    @Test
    void aRaisedThreadPassesNothingOn() throws Exception {
        int usual = nice();

        var raisedAndChild = inThread(() -> {
            ThreadPriority.raise();
            return List.of(nice(), inThread(ThreadPriorityTest::nice));
        });

        assertThat(raisedAndChild.getFirst()).isLessThan(usual);
        assertThat(raisedAndChild.getLast()).isNotNegative();
        assertThat(nice()).isEqualTo(usual);
    }

    private static <T> T inThread(Callable<T> work) throws Exception {
        var task = new FutureTask<>(work);
        Thread.ofPlatform().start(task);
        return task.get();
    }

    /** The 19th field of the thread's status, which is the 17th after its name. */
    private static int nice() throws IOException {
        var status = Files.readString(Path.of("/proc/thread-self/stat"));
        return Integer.parseInt(status.substring(status.lastIndexOf(')') + 2).split(" ", -1)[16]);
    }
}

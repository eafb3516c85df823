package dev.muster.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.state.ClusterStates;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ManagerComponentTest {
    private static final class FailsOnce {
        private final BlockingQueue<String> calls = new LinkedBlockingQueue<>();
        private boolean failed;

        void reconcile(ClusterStates states) {
            if (!failed) {
                failed = true;
                throw new IllegalStateException("a passing failure");
            }
            calls.add("up to date");
        }

        void end() {
            calls.add("ended");
        }
    }

    @Test
    void aComponentWhoseUpdateFailsKeepsRunningAndIsUpdatedAgain() throws InterruptedException {
        var states = Optional.of(new ClusterStates());
        var lifecycle = new FailsOnce();
        try (var pulse = new ManagerComponent(
                "dashboard", System::nanoTime, () -> states, lifecycle::reconcile, lifecycle::end)) {
            pulse.start();

            assertThat(lifecycle.calls.poll(1, TimeUnit.MINUTES)).isEqualTo("up to date");
        }
    }
}

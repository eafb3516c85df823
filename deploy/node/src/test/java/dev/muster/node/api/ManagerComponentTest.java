package dev.muster.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.state.ClusterStates;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ManagerComponentTest {
    private static final class FailsOnce implements ManagerComponent.Lifecycle {
        private final BlockingQueue<String> calls = new LinkedBlockingQueue<>();
        private boolean failed;

        @Override
        public void reconcile(ClusterStates states) {
            if (!failed) {
                failed = true;
                throw new IllegalStateException("a passing failure");
            }
            calls.add("up to date");
        }

        @Override
        public void end() {
            calls.add("ended");
        }
    }

    @Test
    void aComponentWhoseUpdateFailsKeepsRunningAndIsUpdatedAgain() throws InterruptedException {
        var states = Optional.of(new ClusterStates());
        var lifecycle = new FailsOnce();
        try (var pulse = new ManagerComponent("dashboard", System::nanoTime, () -> states, lifecycle)) {
            pulse.start();

            assertThat(lifecycle.calls.poll(1, TimeUnit.MINUTES)).isEqualTo("up to date");
        }
    }
}

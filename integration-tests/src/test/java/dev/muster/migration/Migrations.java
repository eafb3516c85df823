package dev.muster.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ListMigrationsRequest;
import dev.muster.api.Migration;
import dev.muster.api.Migration.Step;
import dev.muster.api.call.MigrationCalls;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.TestCluster;
import dev.muster.cluster.UnixHttp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** The migrations that host 1 knows. A test has one group at a time. */
record Migrations(TestCluster cluster) {
    List<Migration> list() throws IOException {
        return new UnixHttp(Path.of(cluster.variable("MUSTER_NODE_1_SOCKET")))
                .call(MigrationCalls.list(), ListMigrationsRequest.getDefaultInstance())
                .getMigrationsList();
    }

    /** Waits for a manager that answers with the group. */
    Migration group() {
        var found = new AtomicReference<Migration>();
        Eventually.within(Side.SOON, () -> {
            var groups = list();
            assertThat(groups).hasSize(1);
            found.set(groups.getFirst());
        });
        return found.get();
    }

    /** False also while no manager answers. */
    boolean isAt(Step step) {
        try {
            return list().stream().anyMatch(group -> group.getStep() == step);
        } catch (IOException e) {
            return false;
        }
    }

    /** Waits for a step that lasts, and requires that the group has come there without a failure. */
    void await(Step step) {
        Eventually.within(
                Side.SOON,
                () -> assertThat(isAt(step) || !group().getFailure().isEmpty())
                        .as(() -> "expected " + step + ", but is " + status())
                        .isTrue());
        assertThat(status()).startsWith(step + ";").doesNotContain("; failure: ");
    }

    String status() {
        var group = group();
        return group.getStep() + "; waiting: " + group.getWaiting()
                + (group.getFailure().isEmpty() ? "" : "; failure: " + group.getFailure());
    }
}

package dev.muster.manager.consensus.raft;

import static dev.muster.manager.consensus.raft.TestManagers.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.muster.api.Cluster;
import dev.muster.api.FeatureLevel;
import dev.muster.manager.state.ChangeSetBuilder;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a snapshot is written, and how much of the log stays. */
@Timeout(120)
class SnapshotTakerTest {
    private static final int KEPT = 30;

    @ParameterizedTest
    @CsvSource({
        "9999, 3, 1, false",
        "10000, 1, 15, true",
        "10000, 3, 1000, false",
        "10000, 125, 1000, true",
        "9999, 125, 1000, false",
        "250000, 75, 1000, true"
    })
    void aLargeStateIsNotRewrittenForALittleLog(long entries, long logMib, long stateMib, boolean due) {
        assertThat(SnapshotTaker.intervalIsOver(entries, 10_000, logMib << 20, stateMib << 20))
                .isEqualTo(due);
    }

    @Test
    void theEntriesForSlowFollowersStayInTheLog(@TempDir Path directory) {
        assumeTrue(DiskSpace.of(directory).canKeepLog(), "the log is kept only while a GB is free");
        try (var managers = new TestManagers(directory, 5)) {
            var raft = managers.startLeading("n1").raft();
            var cluster =
                    Cluster.newBuilder().setFeatureLevel(FeatureLevel.CURRENT).setId(TestManagers.CLUSTER);
            cluster.getSpecBuilder()
                    .setLogEntriesForSlowFollowers(KEPT)
                    .getAnnotationsBuilder()
                    .setName("default");
            assertThat(raft.propose(new ChangeSetBuilder(TestManagers.AT, "test")
                                    .create(cluster.build())
                                    .build())
                            .accepted())
                    .isTrue();

            // About ten of these fill a segment, and only whole segments are purged.
            await("the log is purged", () -> {
                raft.propose(TestManagers.create(
                        "c" + raft.log().storedIndex(), raft.log().storedIndex() < 15 ? 400_000 : 1));
                return raft.log().firstIndex() > 0;
            });

            assertThat(raft.log().storedIndex() - raft.log().firstIndex()).isGreaterThanOrEqualTo(KEPT - 1);
        }
    }
}

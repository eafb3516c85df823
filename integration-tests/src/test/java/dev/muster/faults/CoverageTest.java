package dev.muster.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the coverage check with the directories of two managers, and rounds that cover more or fewer cases. */
class CoverageTest {
    private static final Map<Fault, Integer> ALL =
            Arrays.stream(Fault.values()).collect(Collectors.toMap(Function.identity(), _ -> 1));

    @TempDir
    Path dir;

    @BeforeEach
    void begin() throws IOException {
        snapshot(1, "snapshot.0_0");
        snapshot(2, "snapshot.1_7");
    }

    private void snapshot(int manager, String name) throws IOException {
        var snapshots = dir.resolve("node-" + manager + "/manager/log/group/sm");
        Files.createDirectories(snapshots);
        Files.createFile(snapshots.resolve(name));
    }

    private static FaultRound.Outcome outcome(Map<Integer, Long> writtenThrough, Map<Fault, Integer> faults) {
        return new FaultRound.Outcome(List.of(), writtenThrough, Map.of(), faults, Duration.ZERO, 1);
    }

    @Test
    void aRoundThatMetEverythingMissesNothing() throws IOException {
        var coverage = new Coverage(dir, 2);
        snapshot(1, "snapshot.1_200");
        snapshot(2, "snapshot.2_207");

        assertThat(coverage.missing(List.of(outcome(Map.of(1, 150L, 2, 150L), ALL))))
                .isEmpty();
    }

    @Test
    void roundsCoverTheCasesTogether() throws IOException {
        var coverage = new Coverage(dir, 2);
        snapshot(1, "snapshot.1_200");
        snapshot(2, "snapshot.2_207");
        var first = outcome(Map.of(1, 170L, 2, 5L), ALL);
        var second = outcome(Map.of(1, 20L, 2, 5L), Map.of(Fault.KILL, 1));

        assertThat(coverage.missing(List.of(first))).hasSize(2);
        assertThat(coverage.missing(List.of(first, second))).isEmpty();
    }

    @Test
    void namesTheCasesThatWereNotCovered() throws IOException {
        var coverage = new Coverage(dir, 2);
        snapshot(1, "snapshot.1_200");
        snapshot(2, "snapshot.2_207.unfinished");

        assertThat(coverage.missing(List.of(outcome(Map.of(1, 150L), Map.of(Fault.KILL, 3)))))
                .contains(
                        "only 150 writes were acknowledged",
                        "PAUSE did not come",
                        "only 0 writes were acknowledged by manager 2",
                        "manager 2 has no new snapshot")
                .doesNotContain("KILL did not come", "manager 1 has no new snapshot");
    }
}

package dev.muster.net.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.NodeProblem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RepairLoopTest {
    private long now = 7_000_000_000L;

    /** A lock that always takes a minute to acquire. */
    private final ReentrantLock busy = new ReentrantLock() {
        private static final long serialVersionUID = 1;

        @Override
        public void lock() {
            super.lock();
            now += 60_000_000_000L;
        }
    };

    private final Problems problems = new Problems();
    private final RepairLoop repairLoop = new RepairLoop(busy, () -> now, List::of, problems);

    /** Otherwise a node that starts many containers would not be checked for hours. */
    @Test
    void waitingForContainersThatStartIsNoWork() {
        var check = new RepairLoop.Check(Part.of("links"), () -> {
            now += 1000;
            return false;
        });
        assertThat(repairLoop.perform(List.of(check, check))).hasValue(2000);
    }

    /** The listener may not be able to act on the first report. */
    @Test
    void aLastingFailureIsReportedAgain() {
        var said = new ArrayList<String>();
        var check = new RepairLoop.Check(
                Part.of("links"),
                () -> {
                    throw new IllegalStateException("no such device");
                },
                said::add);
        for (int round = 0; round < 25; round++) {
            repairLoop.perform(List.of(check));
        }
        assertThat(said).containsExactly("no such device", "no such device");
    }

    @Test
    void aFailedRepairIsAProblemUntilARoundSucceeds() {
        var links = Part.ofContainer("links", "t1");
        repairLoop.perform(List.of(new RepairLoop.Check(links, () -> {
            throw new IllegalStateException("no such device");
        })));
        assertThat(problems.all())
                .containsExactly(NodeProblem.newBuilder()
                        .setMessage("links: no such device")
                        .setTaskId("t1")
                        .build());
        repairLoop.perform(List.of(new RepairLoop.Check(links, () -> true)));
        assertThat(problems.all()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 3000", "40, 4000", "100, 6000", "600, 6000", "2000, 20000"})
    void largeNetworksAreCheckedInTimeUnlessThatTakesATenthOfAProcessor(long workedMillis, long pauseMillis) {
        assertThat(RepairLoop.pauseAfter(Duration.ofMillis(workedMillis))).hasMillis(pauseMillis);
    }
}

package dev.muster.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Run;
import dev.muster.cluster.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real {@code jobs.sh} and {@code tally.sh}, with small jobs. */
class JobsTest {
    private static final String SCRIPT = """
        set -euo pipefail
        results=$1
        for part in say test/tally test/jobs; do . "$0/deploy/lib/$part.sh"; done
        repeat_command() { echo "again $job"; }
        crashes() { echo "the cause"; false; pass; }
        stops_the_run() { pass; sleep 1h & echo $! >"$results/child"; kill $$; wait; }
        start_run
        run_jobs 1 <<<"$2"
        print_tally
        """;

    @TempDir
    private Path results;

    private Run run(String... jobs) {
        return Run.command(
                Duration.ofMinutes(3),
                List.of("bash", "-c", SCRIPT, "" + TestCluster.repository(), "" + results, String.join("\n", jobs)));
    }

    @Test
    void aRunWithoutFailuresSucceedsAndSaysWhatItSkipped() {
        var run = run("a check true", "b skip this why");

        assertThat(run.ok()).isEqualTo("1 passed, 0 failed, 1 skipped");
        assertThat(run.err()).contains("skipped:\n  this: why\n");
    }

    @Test
    void aJobThatEndsEarlyFailsTheRun() {
        var run = run("a crashes", "b pass");

        assertThat(run.exit()).isEqualTo(1);
        assertThat(run.out()).isEqualTo("1 passed, 1 failed, 0 skipped\n");
        assertThat(run.err()).contains("FAILED: a ended with status 1\n    the cause\n  repeat: again a\n");
    }

    @Test
    void aStoppedRunEndsItsProcessesAndContinuesWithItsFailures() {
        assertThat(run("a check false", "b stops_the_run", "c pass").exit()).isEqualTo(130);
        var child = Run.command(
                Duration.ofMinutes(1), List.of("sh", "-c", "cat /proc/$(cat \"$0\"/child)/cmdline", "" + results));
        assertThat(child.out()).isEmpty();

        var continued = run("a pass", "b pass", "c pass");

        assertThat(continued.exit()).isEqualTo(1);
        assertThat(continued.out()).isEqualTo("2 passed, 1 failed, 0 skipped\n");
    }
}

package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A blog that is released all the time, with hooks and a canary, and a job that runs every minute. A release takes one
 * step after each settled state, so it meets the next event, and has no wait of its own. Not thread-safe.
 */
final class Releases {
    static final String BLOG = "blog";
    static final String JOB = "tick";

    /** A run on a host that loses its power may be lost. */
    private static final int MAX_MINUTES_WITHOUT_RUN = 2;

    /** A task answers with what its post_start has written. */
    private static final String CREATE = """
        set -e
        mkdir $records && cd $records && touch migrations stops runs
        create() { muster service create -d --mount type=bind,source=$records,target=/records "$@"; }
        create --name tick --mode replicated-job --schedule '* * * * *' --restart-condition none \\
            busybox sh -c 'date +%s >>/records/runs'
        create --name blog --replicas 2 --network front --init -e VERSION=1 --canary traffic=0% \\
            --update-order start-first --update-monitor 1s --rollback-monitor 1s \\
            --pre-start 'sh -c "echo $VERSION >>/records/migrations"' \\
            --post-start 'sh -c "printf $VERSION >/version"' \\
            --pre-stop 'sh -c "echo $VERSION >>/records/stops"' \\
            busybox nc -ll -p 8000 -e cat /version""";

    private final Life life;

    /** A version for each time that somebody asked for its migration. */
    private final List<String> requested = new ArrayList<>(List.of("1"));

    private String stable = "1";

    /** The version on trial; empty if there is none. */
    private String canary = "";

    /** The version that the last step has ended; empty if there is none. */
    private String ended = "";

    private int lastVersion = 1;
    private long firstMinute;
    private boolean mayLoseTasks;
    private int hostLosses;

    Releases(Life life) {
        this.life = life;
    }

    void create() {
        firstMinute = minute();
        life.type("records=" + life.cluster.asSystemPath(Path.of(records())) + "\n" + CREATE)
                .ok();
    }

    /** Begins a trial, or ends it: by promotion and by rollback in turns. */
    void nextStep() {
        mayLoseTasks = false;
        if (!onTrial()) {
            canary = "" + ++lastVersion;
            ended = "";
            deploy("--env-add VERSION=" + canary);
            return;
        }
        boolean promotes = lastVersion % 2 == 0;
        life.type((promotes ? "muster service promote" : "docker service rollback") + " -d blog")
                .ok();
        ended = promotes ? stable : canary;
        stable = promotes ? canary : stable;
        canary = "";
    }

    boolean onTrial() {
        return !canary.isEmpty();
    }

    /** Until the next step, a host may be drained or count as down. */
    void mayLoseTasks() {
        mayLoseTasks = true;
        hostLosses++;
    }

    void check(Census census, Reported reported) {
        assertThat(reported.updateState(BLOG))
                .as("the update of blog")
                .isIn(onTrial() ? List.of("updating") : List.of("", "completed", "rollback_completed"));
        for (var client : census.of(Service.EDGE)) {
            assertThat(client.probe().ask(List.of("tcp blog 8000", "tcp tasks.blog 8000", "tcp canary.blog 8000")))
                    .as("the versions of blog, its tasks and its canary, for %s", client)
                    .containsExactly(List.of(stable), List.of(stable, stable), onTrial() ? List.of(canary) : List.of());
        }
        checkHooks();
        checkRuns();
    }

    /** A lost task may rightly pause an update or end a trial. An operator then tries again. */
    Optional<Runnable> resume(Reported reported) {
        if (!mayLoseTasks) {
            return Optional.empty();
        }
        String state = reported.updateState(BLOG);
        if (onTrial() && List.of("paused", "rollback_completed").contains(state)) {
            return Optional.of(() -> deploy("--force --env-add VERSION=" + canary));
        }
        return state.endsWith("paused")
                ? Optional.of(() -> life.type("muster service update -d blog").ok())
                : Optional.empty();
    }

    private void deploy(String options) {
        requested.add(canary);
        life.type("docker service update -d " + options + " blog").ok();
    }

    private void checkHooks() {
        var migrations = lines("migrations");
        for (String version : requested) {
            assertThat(Collections.frequency(migrations, version))
                    .as("the migrations of version %s", version)
                    .isBetween(1, Collections.frequency(requested, version));
        }
        if (!ended.isEmpty() && !mayLoseTasks) {
            assertThat(lines("stops")).as("the versions whose pre_stop has run").contains(ended);
        }
    }

    private void checkRuns() {
        // A task whose host is lost or drained starts again, although it may have done its work.
        long due = firstMinute - hostLosses;
        long last = firstMinute;
        for (String seconds : lines("runs")) {
            last = Long.parseLong(seconds) / 60;
            assertThat(last).as("the minute of a run, if none is doubled").isGreaterThanOrEqualTo(++due);
        }
        assertThat(minute() - last).as("the minutes since the last run").isLessThanOrEqualTo(MAX_MINUTES_WITHOUT_RUN);
    }

    /** A lost host may repeat a task, but the managers begin only one run for each time. */
    void checkDueTimes() {
        assertThat(life.type("muster audit --last 0 -f action=RunJob --format '{{.Detail}}'")
                        .lines())
                .map(reason -> reason.substring(reason.indexOf("is due at")))
                .as("the times of the runs")
                .isNotEmpty()
                .doesNotHaveDuplicates();
    }

    private static long minute() {
        return InstantSource.system().instant().getEpochSecond() / 60;
    }

    private List<String> lines(String file) {
        return life.cluster.outside("cat", records() + "/" + file).lines();
    }

    /** A directory that all hosts share. */
    private String records() {
        return life.cluster.dir() + "/outside/records";
    }
}

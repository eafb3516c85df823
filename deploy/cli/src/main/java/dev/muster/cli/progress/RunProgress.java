package dev.muster.cli.progress;

import dev.muster.api.JobRun;
import dev.muster.api.Task;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.TaskStates;
import dev.muster.api.text.ShownText;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The progress of one run of a scheduled job. The managers decide when and how it ends. Pure. */
final class RunProgress {
    private RunProgress() {}

    static View of(Snapshot now, long iteration) {
        var status = now.service().getJobStatus().getSchedule();
        if (status.getCurrent().getIteration() == iteration) {
            return new View(List.of(new View.Line("run " + iteration, tasks(now, iteration))), false, Optional.empty());
        }
        View.End end = status.getResultsList().stream()
                .filter(run -> run.getIteration() == iteration)
                .findFirst()
                .map(RunProgress::end)
                .orElse(new View.End.Failed("the job no longer has a result for run " + iteration, Optional.empty()));
        return new View(List.of(), true, Optional.of(end));
    }

    private static View.End end(JobRun run) {
        return run.getResult() == JobRun.Result.COMPLETE
                ? new View.End.Done(JobRuns.describe(run))
                : new View.End.Failed(
                        JobRuns.describe(run), Optional.of(run.getFailedTask()).filter(id -> !id.isEmpty()));
    }

    /** Such as {@code 1 complete, 2 running}, with the reason why a task waits. */
    private static String tasks(Snapshot now, long iteration) {
        var counts = new TreeMap<String, Integer>();
        String reason = "";
        for (Task task : now.tasks()) {
            if (task.getJobIteration() == iteration) {
                counts.merge(TaskStates.display(task.getStatus().getState()), 1, Integer::sum);
                if (TaskStates.active(task) && !task.getStatus().getErr().isEmpty()) {
                    reason = ": " + ShownText.line(task.getStatus().getErr());
                }
            }
        }
        return counts.isEmpty()
                ? "waiting for tasks"
                : counts.entrySet().stream()
                        .map(count -> count.getValue() + " " + count.getKey())
                        .collect(Collectors.joining(", ", "", reason));
    }
}

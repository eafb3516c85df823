package dev.muster.cli.progress;

import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.label.CanarySpec;
import dev.muster.api.service.ReleaseText;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The progress of a service whose canaries are on trial. It has not converged, whatever runs. Pure. */
final class CanaryProgress {
    private CanaryProgress() {}

    static View of(Snapshot now) {
        Service service = now.service();
        List<Task> canaries =
                tasks(now, Task.Purpose.CANARY).filter(TaskStates::active).toList();
        List<Task> stable = tasks(now, Task.Purpose.REPLICA).toList();
        long replicas = Replicas.of(service.getSpec());
        String running = running(canaries) + " out of " + service.getCanary().getTasks() + " canaries, "
                + running(stable) + " out of " + replicas + " stable tasks";
        List<View.Line> lines = new ArrayList<>();
        lines.add(new View.Line("overall progress", running));
        lines.add(new View.Line("canary", service.getUpdateStatus().getMessage()));
        Stream.concat(canaries.stream(), stable.stream().filter(TaskStates::active))
                .map(task -> task.getStatus().getErr())
                .filter(error -> !error.isEmpty())
                .findFirst()
                .ifPresent(error -> lines.add(new View.Line("problem", error)));
        boolean scaled = slots(stable.stream()) >= replicas && stable.stream().noneMatch(CanaryProgress::starts);
        if (!service.getCanary().getWaitsForPerson() || !scaled) {
            return new View(lines, false, Optional.empty());
        }
        String name = service.getSpec().getAnnotations().getName();
        var failing = CanarySpec.failing(service);
        return new View(
                lines,
                false,
                Optional.of(new View.End.Held(name + " is not updated yet: "
                        + failing.orElse("its canaries are waiting for promotion") + ".\n"
                        + ReleaseText.traffic(service).stream()
                                .map(line -> line + "\n")
                                .collect(Collectors.joining()) + ReleaseText.choices(name, failing.isPresent()))));
    }

    /** A stable task that fails or has no node is not waited for: the canaries may be its fix. */
    private static boolean starts(Task task) {
        return TaskStates.active(task)
                && TaskStates.before(task.getStatus().getState(), TaskState.TASK_RUNNING)
                && task.getStatus().getErr().isEmpty()
                && task.getRestarts().getTotal() == 0;
    }

    private static Stream<Task> tasks(Snapshot now, Task.Purpose purpose) {
        return now.tasks().stream().filter(task -> task.getPurpose() == purpose);
    }

    private static long running(List<Task> tasks) {
        return slots(tasks.stream().filter(Convergence::runs));
    }

    private static long slots(Stream<Task> tasks) {
        return tasks.map(Task::getSlot).distinct().count();
    }
}

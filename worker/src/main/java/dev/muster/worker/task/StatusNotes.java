package dev.muster.worker.task;

import dev.muster.api.ContainerStatus;
import dev.muster.api.Explained;
import dev.muster.api.Listening;
import dev.muster.api.Reason.Code;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The remarks that a running task's status has besides its state. Texts are empty while all is well. Pure.
 *
 * @param unhealthy the output of the check that has made it unhealthy. A starting task has this remark too.
 */
record StatusNotes(
        String logProblem,
        Listening listening,
        String portProblem,
        List<Integer> openRoutePorts,
        ContainerStatus volumes,
        String unknownHealth,
        Optional<String> unhealthy) {
    static final StatusNotes NONE = new StatusNotes(
            "", Listening.LISTENING_OPEN, "", List.of(), ContainerStatus.getDefaultInstance(), "", Optional.empty());

    StatusNotes withLog(String problem) {
        return new StatusNotes(problem, listening, portProblem, openRoutePorts, volumes, unknownHealth, unhealthy);
    }

    StatusNotes withPorts(Listening now, String problem, List<Integer> routed) {
        return new StatusNotes(logProblem, now, problem, routed, volumes, unknownHealth, unhealthy);
    }

    StatusNotes withVolumes(List<String> hidden, List<String> anonymous) {
        var paths = ContainerStatus.newBuilder()
                .addAllImageVolumes(hidden)
                .addAllAnonymousVolumes(anonymous)
                .build();
        return new StatusNotes(logProblem, listening, portProblem, openRoutePorts, paths, unknownHealth, unhealthy);
    }

    StatusNotes withUnknownHealth(String why) {
        var text = why.isEmpty() ? "" : "its health is unknown: " + why;
        return new StatusNotes(logProblem, listening, portProblem, openRoutePorts, volumes, text, unhealthy);
    }

    StatusNotes withUnhealthy(Optional<String> output) {
        return new StatusNotes(logProblem, listening, portProblem, openRoutePorts, volumes, unknownHealth, output);
    }

    TaskStatus addTo(TaskStatus status) {
        var failing = unhealthy
                .map(output ->
                        Explained.of(Code.UNHEALTHY, output, "unhealthy" + (output.isEmpty() ? "" : ": " + output)))
                .orElse(Explained.NONE);
        if (status.getState() == TaskState.TASK_STARTING && unhealthy.isPresent()) {
            return failing.into(status.toBuilder()).setUnhealthy(true).build();
        }
        if (status.getState() != TaskState.TASK_RUNNING) {
            return status.getUnhealthy() ? status.toBuilder().clearUnhealthy().build() : status;
        }
        var problems = Stream.of(failing.text(), portProblem, unknownHealth, logProblem)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
        var next = status.toBuilder();
        if (volumes.getImageVolumesCount() + volumes.getAnonymousVolumesCount() > 0) {
            next.getContainerBuilder()
                    .clearImageVolumes()
                    .clearAnonymousVolumes()
                    .mergeFrom(volumes);
        }
        var code = portProblem.isEmpty() ? Code.OTHER : Code.PORT_CLOSED;
        return (unhealthy.isPresent() ? failing.withText(problems) : Explained.of(code, problems))
                .into(next)
                .setUnhealthy(unhealthy.isPresent())
                .setListening(listening)
                .setHealthUnknown(!unknownHealth.isEmpty())
                .clearOpenRoutePorts()
                .addAllOpenRoutePorts(openRoutePorts)
                .build();
    }
}

package dev.muster.worker.task;

import dev.muster.api.ContainerStatus;
import dev.muster.api.Explained;
import dev.muster.api.Listening;
import dev.muster.api.Reason.Code;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The remarks that a running task's status has besides its state. Texts are empty while all is well. Pure. */
record StatusNotes(
        String logProblem,
        Listening listening,
        String portProblem,
        List<Integer> openRoutePorts,
        ContainerStatus volumes,
        String unknownHealth) {
    static final StatusNotes NONE =
            new StatusNotes("", Listening.LISTENING_OPEN, "", List.of(), ContainerStatus.getDefaultInstance(), "");

    StatusNotes withLog(String problem) {
        return new StatusNotes(problem, listening, portProblem, openRoutePorts, volumes, unknownHealth);
    }

    StatusNotes withPorts(Listening now, String problem, List<Integer> routed) {
        return new StatusNotes(logProblem, now, problem, routed, volumes, unknownHealth);
    }

    StatusNotes withVolumes(List<String> hidden, List<String> anonymous) {
        var paths = ContainerStatus.newBuilder()
                .addAllImageVolumes(hidden)
                .addAllAnonymousVolumes(anonymous)
                .build();
        return new StatusNotes(logProblem, listening, portProblem, openRoutePorts, paths, unknownHealth);
    }

    StatusNotes withUnknownHealth(String why) {
        var text = why.isEmpty() ? "" : "its health is unknown: " + why;
        return new StatusNotes(logProblem, listening, portProblem, openRoutePorts, volumes, text);
    }

    TaskStatus addTo(TaskStatus status) {
        if (status.getState() != TaskState.TASK_RUNNING) {
            return status;
        }
        var problems = Stream.of(portProblem, unknownHealth, logProblem)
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
        return Explained.of(code, problems)
                .into(next)
                .setListening(listening)
                .setHealthUnknown(!unknownHealth.isEmpty())
                .clearOpenRoutePorts()
                .addAllOpenRoutePorts(openRoutePorts)
                .build();
    }
}

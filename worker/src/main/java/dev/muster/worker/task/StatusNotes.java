package dev.muster.worker.task;

import dev.muster.api.Explained;
import dev.muster.api.Listening;
import dev.muster.api.Reason.Code;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import java.util.List;

/** The remarks that a running task's status has besides its state. Texts are empty while all is well. Pure. */
record StatusNotes(
        String logProblem,
        Listening listening,
        String portProblem,
        List<Integer> openRoutePorts,
        List<String> imageVolumes) {
    static final StatusNotes NONE = new StatusNotes("", Listening.LISTENING_OPEN, "", List.of(), List.of());

    StatusNotes withLog(String problem) {
        return new StatusNotes(problem, listening, portProblem, openRoutePorts, imageVolumes);
    }

    StatusNotes withPorts(Listening now, String problem, List<Integer> routed) {
        return new StatusNotes(logProblem, now, problem, routed, imageVolumes);
    }

    StatusNotes withImageVolumes(List<String> paths) {
        return new StatusNotes(logProblem, listening, portProblem, openRoutePorts, paths);
    }

    TaskStatus addTo(TaskStatus status) {
        if (status.getState() != TaskState.TASK_RUNNING) {
            return status;
        }
        var between = logProblem.isEmpty() || portProblem.isEmpty() ? "" : "; ";
        var next = status.toBuilder();
        if (!imageVolumes.isEmpty()) {
            next.getContainerBuilder().clearImageVolumes().addAllImageVolumes(imageVolumes);
        }
        var code = portProblem.isEmpty() ? Code.OTHER : Code.PORT_CLOSED;
        return Explained.of(code, portProblem + between + logProblem)
                .into(next)
                .setListening(listening)
                .clearOpenRoutePorts()
                .addAllOpenRoutePorts(openRoutePorts)
                .build();
    }
}

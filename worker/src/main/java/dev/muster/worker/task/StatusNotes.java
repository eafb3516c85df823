package dev.muster.worker.task;

import dev.muster.api.Listening;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;

/** The remarks that a running task's status has besides its state. Texts are empty while all is well. Pure. */
record StatusNotes(String logProblem, Listening listening, String portProblem) {
    static final StatusNotes NONE = new StatusNotes("", Listening.LISTENING_OPEN, "");

    StatusNotes withLog(String problem) {
        return new StatusNotes(problem, listening, portProblem);
    }

    StatusNotes withPorts(Listening now, String problem) {
        return new StatusNotes(logProblem, now, problem);
    }

    TaskStatus addTo(TaskStatus status) {
        if (status.getState() != TaskState.TASK_RUNNING) {
            return status;
        }
        var between = logProblem.isEmpty() || portProblem.isEmpty() ? "" : "; ";
        return status.toBuilder()
                .setListening(listening)
                .setErr(portProblem + between + logProblem)
                .build();
    }
}

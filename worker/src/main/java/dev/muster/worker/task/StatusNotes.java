package dev.muster.worker.task;

import dev.muster.api.Listening;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;

/** The remarks that a running task's status has besides its state. Texts are empty while all is well. Pure. */
record StatusNotes(String logTrouble, Listening listening, String portTrouble) {
    static final StatusNotes NONE = new StatusNotes("", Listening.LISTENING_OPEN, "");

    StatusNotes withLog(String trouble) {
        return new StatusNotes(trouble, listening, portTrouble);
    }

    StatusNotes withPorts(Listening now, String trouble) {
        return new StatusNotes(logTrouble, now, trouble);
    }

    TaskStatus addTo(TaskStatus status) {
        if (status.getState() != TaskState.TASK_RUNNING) {
            return status;
        }
        var between = logTrouble.isEmpty() || portTrouble.isEmpty() ? "" : "; ";
        return status.toBuilder()
                .setListening(listening)
                .setErr(portTrouble + between + logTrouble)
                .build();
    }
}

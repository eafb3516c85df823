package dev.muster.manager.dashboard;

import dev.muster.api.ReplaceTaskRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.manager.control.gate.Calls;

/** Actions on a task. One request. */
record TaskActions(Calls calls) {

    static void addTo(Actions actions) {
        actions.of(TaskActions::new, "id")
                .add("replace-task", ControlCalls.replaceTask().rule(), TaskActions::replace);
    }

    private Outcome replace(Form form) {
        var done = calls.call(
                ControlCalls.replaceTask(),
                ReplaceTaskRequest.newBuilder().setId(form.text("id")).build());
        return done.getNewTaskId().isEmpty()
                ? new Outcome.Done(done.getName() + " will get a new task.").thenGoTo("/tasks/" + done.getName())
                : new Outcome.Done(done.getName() + " has a new task.").thenGoTo("/tasks/" + done.getNewTaskId());
    }
}

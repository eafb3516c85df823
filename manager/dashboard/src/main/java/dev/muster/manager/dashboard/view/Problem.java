package dev.muster.manager.dashboard.view;

import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Reason.Code;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.manager.monitoring.health.ExitTexts;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.Problems;
import dev.muster.manager.monitoring.health.SlotHealth;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import dev.muster.rpc.UserRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A {@link HealthProblem} as pages show it, with its link and its buttons. Pure.
 *
 * @param name the affected object, with its page
 * @param text the text that follows the name: {@code is down}
 * @param reason a sentence or two
 * @param task the task whose last log line is shown; empty if none is
 * @param dismissal the name by which it is dismissed; empty if it cannot be
 */
public record Problem(
        Age since,
        Mark mark,
        String name,
        String link,
        String text,
        String reason,
        List<Fix> fixes,
        String task,
        String dismissal) {
    public Problem(Age since, Mark mark, String name, String link, String text, String reason) {
        this(since, mark, name, link, text, reason, List.of(), "", "");
    }

    static Problem of(PageModel model, HealthProblem problem) {
        var state = model.state();
        var link = link(problem);
        var task = "";
        var fixes = new ArrayList<Fix>();
        switch (problem.getTopic()) {
            case NODE -> state.node(problem.getId()).ifPresent(node -> fixes.addAll(Fix.of(node)));
            case SERVICE -> task = service(model, problem.getId(), fixes);
            case DEPLOY -> fixes.add(new Fix("Roll back the stack…", link, "roll-back", UserRole.OPERATOR));
            case BACKUP, STANDBY -> fixes.add(new Fix("See the volume", link, "", UserRole.VIEWER));
            default -> {}
        }
        var dismissal = switch (problem.getTopic()) {
            case DEPLOY, UPDATE -> problem.getName();
            case MANAGERS -> state.managers().size() < 3 ? "managers" : "";
            default -> "";
        };
        // Buttons take the place of the advice, which names commands.
        boolean advise = dismissal.isEmpty()
                && !Set.of(Topic.NODE, Topic.SERVICE, Topic.ROUTE).contains(problem.getTopic());
        return new Problem(
                model.age(problem.getSince()),
                Problems.mark(problem),
                problem.getName(),
                link,
                problem.getText(),
                problem.getWhy() + (advise ? " " + problem.getFix() : ""),
                fixes,
                task,
                dismissal);
    }

    private static String link(HealthProblem problem) {
        return switch (problem.getTopic()) {
            case NODE, DISK -> "/nodes/" + problem.getId();
            case SERVICE, UPDATE -> "/services/" + problem.getName();
            case ROUTE -> "/routes?q=" + problem.getId();
            case DEPLOY, STACK -> "/stacks/" + problem.getId();
            case BACKUP, STANDBY -> "/volumes/" + problem.getName();
            case SHARED_IMAGE -> "/images?q=" + Words.shortDigests(problem.getId());
            case MANAGERS, SAVED_STATE, SENT_STATE, PRUNING, NOTIFICATIONS, UNRECOGNIZED -> "/health";
        };
    }

    /** Adds the fixes of a service, and returns the task whose last line explains its failure. */
    private static String service(PageModel model, String id, List<Fix> fixes) {
        var state = model.state();
        var service = state.service(id).orElseThrow();
        var health = model.health().service(id).orElseThrow();
        var slot = SlotHealth.failing(SlotHealth.all(state, service, model.now()));
        var failed = health.failedTask(state, slot);
        var cause = failed.map(task -> ExitTexts.cause(state, task)).orElse(health.cause());
        // A rollback that only changes the number of tasks fixes no failure.
        if (service.hasPreviousSpec()
                && service.getPreviousRevision() != service.getRevision()
                && failed.filter(task -> task.getRevision() == service.getRevision())
                        .isPresent()) {
            fixes.add(Fix.rollBack(health.name()));
        }
        fixes.addAll(Fix.of(state, service, slot, cause));
        var logged = failed.filter(Problem::hasRun);
        logged.ifPresent(_ -> fixes.add(Fix.logs(health.name())));
        return logged.filter(_ -> cause.is(Code.EXITED)).map(Task::getId).orElse("");
    }

    /** A rejected task had no container, and so has no log. */
    public static boolean hasRun(Task task) {
        return task.getStatus().getState() != TaskState.TASK_REJECTED;
    }

    public Problem withoutLine() {
        return new Problem(since, mark, name, link, text, reason, fixes, "", dismissal);
    }
}

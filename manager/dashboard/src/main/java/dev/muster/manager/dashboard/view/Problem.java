package dev.muster.manager.dashboard.view;

import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Reason.Code;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.manager.monitoring.health.ExitTexts;
import dev.muster.manager.monitoring.health.LostNodes;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.NodeHealth;
import dev.muster.manager.monitoring.health.Problems;
import dev.muster.manager.monitoring.health.SlotHealth;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import dev.muster.rpc.UserRole;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * A {@link HealthProblem} as pages show it, with its link and its buttons. Pure.
 *
 * @param name the affected object, with its page
 * @param text the text that follows the name: {@code is down}
 * @param reason a sentence or two
 * @param fixes the most likely one first
 * @param task the task whose last log line is shown; empty if none is
 * @param dismissal the name by which it is dismissed; empty if it cannot be
 * @param effects the worst of the problems that it has caused
 * @param moreEffects the number of the others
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
        String dismissal,
        List<Problem> effects,
        int moreEffects) {
    private static final int MAX_EFFECTS = 5;

    /** One that is not a {@link HealthProblem}. Its button leads to its object. */
    public Problem(Age since, Mark mark, String name, String link, String text, String reason) {
        this(
                since,
                mark,
                name,
                link,
                text,
                PageText.of(reason),
                List.of(Fix.link("See the details", link)),
                "",
                "",
                List.of(),
                0);
    }

    static Problem of(PageModel model, HealthProblem problem) {
        return of(model, problem, problem.getWhy(), Problems.mark(problem));
    }

    /** The reason of a lost node leaves out the services, which are listed under it. */
    public static Problem of(PageModel model, ProblemGroup group) {
        var cause = group.cause();
        String why = cause.getWhy();
        var lost = model.state().node(cause.getId()).filter(node -> !NodeHealth.isConnected(node));
        if (lost.isPresent() && group.effects().stream().anyMatch(effect -> effect.getTopic() == Topic.SERVICE)) {
            var node = lost.get();
            why = (NodeHealth.why(node, model.now()) + " " + LostNodes.host(model.state(), node.getId())).strip();
        }
        return of(model, cause, why, group.mark()).withEffects(model, group.effects());
    }

    private static Problem of(PageModel model, HealthProblem problem, String why, Mark mark) {
        var dismissal = switch (problem.getTopic()) {
            case DEPLOY, UPDATE, LOSS, FAILED_OVER -> problem.getName();
            case SERVICE ->
                model.health().service(problem.getId()).orElseThrow().hasGivenUp() ? problem.getName() : "";
            case MANAGERS -> model.state().managers().size() < 3 ? "managers" : "";
            case MIGRATION ->
                Migrations.named(model.state(), problem.getId())
                        .map(group -> group.getSecondWriter() ? group.getId() : "")
                        .orElse(problem.getName());
            default -> "";
        };
        return new Problem(
                model.age(problem.getSince()),
                mark,
                problem.getName(),
                link(problem),
                PageText.of(problem.getText()),
                (PageText.of(why) + " " + advice(model, problem)).strip(),
                new Fixes(model, problem).list(),
                problem.getTopic() == Topic.SERVICE ? exitedTask(model, problem.getId()) : "",
                dismissal,
                List.of(),
                0);
    }

    /** What must happen on a host, and when to choose which data. Buttons take the place of all other advice. */
    private static String advice(PageModel model, HealthProblem problem) {
        var state = model.state();
        return switch (problem.getTopic()) {
            case NODE -> {
                var node = state.node(problem.getId()).orElseThrow();
                yield NodeHealth.isConnected(node) ? problem.getFix() : NodeHealth.advice(node, model.now());
            }
            case VOLUME ->
                !problem.hasReason()
                        ? problem.getFix().replace("\n", ". ")
                        : VolumeWay.all(
                                        state,
                                        Objects.requireNonNull(state.volumes().get(problem.getId())))
                                .stream()
                                .map(VolumeWay::text)
                                .collect(Collectors.joining(" "));
            case FAILOVER, FAILED_OVER ->
                problem.getFix()
                        .lines()
                        .filter(line -> !line.contains("--dismiss"))
                        .map(line -> problem.getTopic() == Topic.FAILOVER
                                ? Words.sentence(line.split(": muster ", 2)[0])
                                : line)
                        .collect(Collectors.joining(" "));
            case SAVED_STATE,
                    RESTORE,
                    SHARED_IMAGE,
                    ADDRESS,
                    CLONE,
                    CLOCK,
                    CERTIFICATE,
                    FIREWALL,
                    PROGRAM,
                    LIMITS,
                    SUBNET,
                    NETWORK,
                    MIGRATION -> problem.getFix();
            default -> "";
        };
    }

    static boolean isHostPath(HealthProblem problem) {
        return problem.getName().startsWith("/");
    }

    static String link(HealthProblem problem) {
        return switch (problem.getTopic()) {
            case SUBNET -> "/networks";
            case NODE, DISK, CLONE, CLOCK, FIREWALL, PROGRAM, LIMITS -> "/nodes/" + problem.getId();
            case SERVICE, FAILOVER, FAILED_OVER, SPREAD, UPDATE -> "/services/" + problem.getName();
            case ADDRESS -> "/routes#addresses";
            case NETWORK -> "/nodes";
            case ROUTE -> "/routes?q=" + problem.getId();
            case DEPLOY, STACK -> "/stacks/" + problem.getId();
            case VOLUME, BACKUP, STANDBY, LOSS ->
                isHostPath(problem) ? "/health" : "/volumes/" + Query.encoded(problem.getName());
            case SHARED_IMAGE -> "/images?q=" + Words.shortDigests(problem.getId());
            case SENT_STATE, PRUNING -> "/settings#backups";
            case HEARTBEAT -> "/settings#heartbeat-url";
            case NOTIFICATIONS -> "/settings#notifications";
            case MANAGERS, RESTORE, SAVED_STATE, CERTIFICATE, MIGRATION, UNRECOGNIZED -> "/health";
        };
    }

    /** The task whose last line explains the failure of a service; empty if there is none. */
    private static String exitedTask(PageModel model, String id) {
        var state = model.state();
        var slot = SlotHealth.failing(SlotHealth.all(state, state.service(id).orElseThrow(), model.now()));
        return model.health()
                .service(id)
                .orElseThrow()
                .failedTask(state, slot)
                .filter(task -> hasRun(task) && ExitTexts.cause(state, task).is(Code.EXITED))
                .map(Task::getId)
                .orElse("");
    }

    /** A rejected task had no container, and so has no log. */
    public static boolean hasRun(Task task) {
        return task.getStatus().getState() != TaskState.TASK_REJECTED;
    }

    public Problem withoutLine() {
        return new Problem(since, mark, name, link, text, reason, fixes, "", dismissal, effects, moreEffects);
    }

    /** With the first of these, which come worst first. While one fails, warnings are only counted. */
    public Problem withEffects(PageModel model, List<HealthProblem> all) {
        var shown = all.stream()
                .filter(effect -> Problems.isFailing(effect) == Problems.isFailing(all.getFirst()))
                .limit(MAX_EFFECTS)
                .map(effect -> of(model, effect).withoutLine())
                .toList();
        return new Problem(
                since, mark, name, link, text, reason, fixes, task, dismissal, shown, all.size() - shown.size());
    }

    /** This one or an effect: what has stopped is brought back before the lost node is dealt with. */
    public Problem mostUrgent() {
        return effects.stream()
                .filter(effect ->
                        effect.mark == Mark.BAD && effect.fixes.getFirst().role() != UserRole.VIEWER)
                .findFirst()
                .orElse(this);
    }
}

package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Consequence;
import dev.muster.api.Names;
import dev.muster.api.service.Replicas;
import dev.muster.manager.control.service.PreparedChange;
import dev.muster.manager.dashboard.form.Change;
import dev.muster.manager.dashboard.form.Effect;
import dev.muster.manager.dashboard.form.ServiceForm;
import dev.muster.manager.dashboard.form.StackLines;
import dev.muster.manager.dashboard.view.Stacks;
import dev.muster.manager.dashboard.view.payload.LineDifference;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What saving a form would do, to one service or to all that mount a volume. Pure.
 *
 * @param file what happens to the stored stack file
 * @param stacks those whose next deploy undoes it. For one that follows a repository, an effect says so instead
 * @param lines for the stack file; empty if the file would not change
 * @param notes on the command
 */
public record FormPlanView(
        List<Change> changes,
        int count,
        List<Effect> effects,
        File file,
        List<String> stacks,
        String lines,
        String command,
        List<String> notes,
        String button,
        Save save) {

    /** What the form means for one service, and what the managers would do about it. */
    public record Planned(ServiceForm.Result form, PreparedChange.Plan plan) {}

    /**
     * The change of a stored stack file.
     *
     * @param lines none if no file changes
     * @param obstacle a clause that says why the file cannot change, if it was meant to
     * @param variables those of the deploy that are the obstacle
     */
    public record File(String name, List<LineDifference.Line> lines, String obstacle, List<String> variables) {}

    /**
     * The action that applies the plan.
     *
     * @param next the page that shows the result
     */
    public record Save(String path, Map<String, String> fields, String next) {}

    /**
     * The plan of the edits, for at least one service.
     *
     * @param consequences of all of them together
     * @param networkNames the name of a network, by its id
     */
    public static FormPlanView of(
            List<Change> edited,
            List<Consequence> consequences,
            List<Planned> all,
            UnaryOperator<String> networkNames,
            File file,
            Save save) {
        Planned first = all.getFirst();
        boolean creates = Names.of(first.form().before()).isEmpty();
        boolean stops = !creates
                && first.form().changed().containsKey("replicas")
                && Replicas.slots(first.form().spec()) == 0;
        int count = edited.stream()
                .mapToInt(change ->
                        change.sign().equals("~") ? Math.max(1, change.details().size()) : 1)
                .sum();
        return new FormPlanView(
                edited,
                count,
                Stream.concat(
                                Effect.of(consequences).stream(),
                                all.stream().flatMap(one -> effects(one, creates, all.size() > 1).stream()))
                        .distinct()
                        .toList(),
                file,
                all.stream()
                        .filter(one -> !one.plan().followed()
                                && !lines(one, networkNames).isEmpty())
                        .map(one -> Stacks.of(one.form().spec().getAnnotations()))
                        .filter(stack -> !stack.isEmpty())
                        .distinct()
                        .toList(),
                all.stream()
                        .map(one -> lines(one, networkNames))
                        .distinct()
                        .collect(Collectors.joining("# For other services:\n")),
                all.stream().map(one -> one.form().command()).collect(Collectors.joining("\n")),
                all.stream()
                        .flatMap(one -> one.form().notes().stream())
                        .distinct()
                        .toList(),
                creates
                        ? "Create"
                        : stops ? "Save and stop all tasks" : "Save " + Words.count(count, "change", "changes"),
                save);
    }

    private static String lines(Planned one, UnaryOperator<String> networkNames) {
        return StackLines.of(one.form().before(), one.form().spec(), networkNames);
    }

    /** @param named whether the service has to be named, because there are several */
    private static List<Effect> effects(Planned one, boolean creates, boolean named) {
        var plan = one.plan();
        String owner = named ? Names.of(one.form().spec()) + ": " : "";
        List<Effect> effects = new ArrayList<>();
        for (Effect effect : Effect.between(one.form().before(), one.form().spec())) {
            effects.add(new Effect(owner + effect.text(), effect.warns()));
        }
        plan.changes().stream()
                .filter(change ->
                        change.getField().equals("image") && change.getAfter().contains("@"))
                .forEach(change ->
                        effects.add(new Effect("New tasks run " + Words.shortDigests(change.getAfter()) + ".", false)));
        boolean disturbs = plan.tasks().getReplacedTotal() + plan.tasks().getStopped() > 0;
        effects.add(new Effect(owner + ServicePlanView.tasks(plan, creates), disturbs));
        plan.warnings().forEach(warning -> effects.add(new Effect(Words.sentence(warning), true)));
        return effects;
    }
}

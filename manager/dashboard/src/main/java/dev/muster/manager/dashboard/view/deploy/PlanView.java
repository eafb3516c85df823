package dev.muster.manager.dashboard.view.deploy;

import dev.muster.api.ApplyStackResponse;
import dev.muster.api.FieldChange;
import dev.muster.api.StackAction;
import dev.muster.api.StackSpec;
import dev.muster.api.TaskTurnover;
import dev.muster.api.text.ShownText;
import dev.muster.manager.dashboard.form.DifferenceWords;
import dev.muster.manager.dashboard.form.Effect;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.text.Words;
import dev.muster.stack.document.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The preview of a deploy's changes. Pure.
 *
 * @param notes warnings or errors
 * @param previewed identifies exactly the previewed content; empty if it cannot be deployed
 */
public record PlanView(
        Mark mark,
        String sentence,
        List<Effect> effects,
        List<Change> changes,
        List<Note> notes,
        List<Lost> lost,
        String previewed) {
    /** A headline has room for this many names. */
    private static final int MAX_NAMED = 3;

    private static final String CREATED = "is created";

    /**
     * A variable that would lose its value.
     *
     * @param certain whether it is known to have had one
     * @param accepted whether the user has agreed to deploy without one
     */
    public record Lost(String name, boolean certain, boolean accepted) {}

    /**
     * An object that is created, updated or removed.
     *
     * @param first sentences on what its new tasks wait for
     */
    public record Change(
            String kind, String name, String does, String restarts, List<String> first, List<Field> fields) {
        public boolean created() {
            return does.equals(CREATED);
        }
    }

    /** A field before and after; one of them is empty if the field is added or removed. */
    public record Field(String name, String before, String after) {
        /** Its lines in the words of the forms. This comes after hiding, which looks for whole values. */
        public List<Field> inWords() {
            return DifferenceWords.of(name, before, after).stream()
                    .map(line -> new Field(line.label(), line.before(), line.after()))
                    .toList();
        }

        /** The parts of the name between which a line may break. */
        public List<String> nameParts() {
            return List.of(name.split("(?<=[./])(?=.)", -1));
        }
    }

    /**
     * A warning or an error.
     *
     * @param line 0 if the note refers to no line
     * @param what a short form of the text
     */
    public record Note(String text, String file, int line, String what) {
        static Note of(String text) {
            return new Note(ShownText.line(text), "", 0, "");
        }
    }

    public static PlanView wrong(List<Problem> problems) {
        boolean one =
                problems.stream().map(problem -> problem.at().file()).distinct().count() == 1;
        return failed(
                problems.size() == 1 ? "The file has an error." : "The file has " + problems.size() + " errors.",
                problems.stream().map(problem -> note(problem, one)).toList());
    }

    private static Note note(Problem problem, boolean one) {
        int line = problem.at().line();
        String where =
                line > 0 ? "Line " + line + (one ? "" : " of " + problem.at().file()) + ": " : "";
        String hint = problem.hint().isEmpty() ? "" : " (" + problem.hint() + ")";
        return new Note(
                ShownText.line(where + problem.message() + hint),
                problem.at().file(),
                line,
                ShownText.line(problem.message()));
    }

    public static PlanView refused(List<String> reasons) {
        return failed(
                "The cluster refuses this stack.",
                reasons.stream().map(Note::of).toList());
    }

    private static PlanView failed(String sentence, List<Note> errors) {
        return new PlanView(Mark.BAD, sentence, List.of(), List.of(), errors, List.of(), "");
    }

    /** There is no mistake, but the user has yet to do something. */
    public static PlanView waiting(String sentence) {
        return new PlanView(Mark.WARN, sentence, List.of(), List.of(), List.of(), List.of(), "");
    }

    /** Names the files and variables that the user has yet to give. */
    public static PlanView needs(StackInputsView inputs) {
        List<String> needed = Stream.concat(inputs.files().stream(), inputs.variables().stream())
                .filter(input -> input.source() == StackInputsView.Source.NEEDED)
                .map(StackInputsView.Input::label)
                .toList();
        return waiting(
                needed.isEmpty() || needed.size() > MAX_NAMED
                        ? "The stack needs more files or values."
                        : "The stack needs " + Words.list(needed) + ".");
    }

    public static PlanView of(ApplyStackResponse response, List<String> warnings, List<Lost> lost, String previewed) {
        return of(response, warnings, lost, previewed, StackSpec.getDefaultInstance(), UnaryOperator.identity());
    }

    /**
     * The preview of a stack.
     *
     * @param specs give the main facts of new objects
     * @param hidden replaces what must not be shown in a field. An image is shown as it is
     */
    public static PlanView of(
            ApplyStackResponse response,
            List<String> warnings,
            List<Lost> lost,
            String previewed,
            StackSpec specs,
            UnaryOperator<String> hidden) {
        List<Change> changes = response.getActionsList().stream()
                .filter(action -> action.getAction() != StackAction.Action.UNCHANGED)
                .map(action -> change(action, specs, hidden))
                .toList();
        long restarts = response.getActionsList().stream()
                .mapToLong(action -> action.getTasks().getReplacedTotal())
                .sum();
        String sentence = changes.isEmpty()
                ? "This changes nothing."
                : "This changes " + Words.count(changes.size(), "object", "objects") + " and restarts "
                        + (restarts == 0 ? "no task." : Words.count(restarts, "task.", "tasks."));
        if (response.getActionsList().stream()
                .anyMatch(action -> action.getTasks().getCanaries() > 0)) {
            sentence += " Canaries come first.";
        } else if (restarts > 0
                && response.getActionsList().stream()
                        .anyMatch(action -> action.getTasks().getPreStart())) {
            sentence += " A pre_start step comes first.";
        }
        if (!changes.isEmpty() && changes.stream().allMatch(Change::created)) {
            sentence = "This creates " + Words.count(changes.size(), "object.", "objects.");
        }
        List<Effect> effects = Effect.of(response.getConsequencesList());
        List<Effect> losses = effects.stream().filter(Effect::warns).toList();
        if (!losses.isEmpty()) {
            sentence += " It takes " + Words.count(losses.size(), "thing", "things") + " away.";
        }
        var notes = new ArrayList<>(warnings);
        notes.addAll(response.getWarningsList());
        List<String> needed =
                lost.stream().filter(one -> !one.accepted()).map(Lost::name).toList();
        if (!needed.isEmpty()) {
            sentence = needed.size() == 1
                    ? needed.getFirst() + " needs a value."
                    : needed.size() + " variables need a value.";
        }
        return new PlanView(
                !lost.isEmpty() || !losses.isEmpty() ? Mark.WARN : changes.isEmpty() ? Mark.OK : Mark.RUN,
                sentence,
                effects,
                changes,
                notes.stream().map(Note::of).toList(),
                lost,
                previewed);
    }

    private static Change change(StackAction action, StackSpec specs, UnaryOperator<String> hidden) {
        TaskTurnover tasks = action.getTasks();
        String restarts = tasks.getReplacedTotal() > 0 ? Long.toString(tasks.getReplacedTotal()) : "";
        return new Change(
                ObjectKey.word(action.getKind()).replace('_', ' '),
                action.getName(),
                switch (action.getAction()) {
                    case CREATE -> CREATED;
                    case REMOVE -> "is removed";
                    case UPDATE, UNCHANGED, UNRECOGNIZED ->
                        action.getChangesCount() > 0
                                ? "is updated"
                                : "is written differently, but no setting changes its value";
                },
                restarts,
                first(tasks),
                Stream.concat(
                                action.getChangesList().stream().map(PlanView::field),
                                NewObjects.facts(action, specs).stream())
                        .map(field -> field.name().equals("image") ? field : hide(field, hidden))
                        .toList());
    }

    public static List<String> first(TaskTurnover tasks) {
        List<String> sentences = new ArrayList<>();
        if (tasks.getPreStart()) {
            sentences.add("New tasks wait until pre_start has succeeded.");
        }
        if (tasks.getCanaries() > 0) {
            sentences.add("No task restarts before the canaries are promoted.");
        }
        return sentences;
    }

    private static Field hide(Field field, UnaryOperator<String> hidden) {
        String before = hidden.apply(field.before());
        String after = hidden.apply(field.after());
        boolean alike = before.equals(after) && !field.before().equals(field.after());
        return new Field(hidden.apply(field.name()), before, alike ? after + " (new value)" : after);
    }

    public static Field field(FieldChange change) {
        String name = change.getField();
        if (!change.getHidden()
                && change.getBefore().isEmpty()
                && change.getAfter().isEmpty()) {
            return new Field(name, "", change.hasAfter() ? "added" : "removed");
        }
        if (!change.getHidden()) {
            return new Field(name, Words.shortDigests(change.getBefore()), Words.shortDigests(change.getAfter()));
        }
        return new Field(
                name,
                change.hasBefore() ? "set" : "not set",
                change.hasAfter()
                        ? (change.getEmptied() ? "empty" : change.hasBefore() ? "changed" : "set")
                        : "not set");
    }
}

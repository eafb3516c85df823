package dev.muster.cli.stack;

import dev.muster.api.Consequence;
import dev.muster.api.ConsequenceLists;
import dev.muster.api.Durations;
import dev.muster.api.FieldChange;
import dev.muster.api.Kind;
import dev.muster.api.StackAction;
import dev.muster.api.TaskTurnover;
import dev.muster.api.UpdateConfig;
import dev.muster.api.text.LetterCase;
import dev.muster.api.text.ShownText;
import dev.muster.cli.command.ConsequenceLines;
import dev.muster.cli.output.FieldChanges;
import dev.muster.host.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The changes of a deploy as readable lines, and as values for JSON. Pure. */
final class StackChanges {

    /** Maximum number of names to list; beyond that, a count is more useful. */
    private static final int MAX_NAMES = 10;

    private StackChanges() {}

    /** The consequences, and then a block for each object, which ends with the effect on its tasks. */
    static List<String> text(List<Consequence> consequences, List<StackAction> changes) {
        List<String> lines = new ArrayList<>();
        ConsequenceLists.withoutTaskCounts(consequences).forEach(one -> lines.add(ConsequenceLines.line(one)));
        if (!lines.isEmpty()) {
            lines.add("");
        }
        for (StackAction action : changes) {
            lines.add(mark(action) + " " + StackDeploy.kind(action) + " " + action.getName());
            action.getChangesList().forEach(change -> lines.add("    " + FieldChanges.line(change)));
            if (action.getKind() == Kind.KIND_SERVICE) {
                lines.add("    " + tasks(action));
            }
        }
        if (!changes.isEmpty()) {
            lines.add("");
            lines.add(summary(changes));
        }
        return lines.stream().map(ShownText::line).toList();
    }

    private static String mark(StackAction action) {
        return switch (action.getAction()) {
            case CREATE -> "+";
            case REMOVE -> "-";
            case UPDATE, UNCHANGED, UNRECOGNIZED -> "~";
        };
    }

    private static String tasks(StackAction action) {
        TaskTurnover tasks = action.getTasks();
        List<String> parts = new ArrayList<>();
        if (tasks.getReplacedTotal() > 0) {
            parts.add(counted(tasks.getReplacedTotal(), "restart") + " (" + order(tasks) + ")" + names(tasks));
        }
        if (tasks.getStarted() > 0) {
            parts.add(counted(tasks.getStarted(), "start"));
        }
        if (tasks.getStopped() > 0) {
            parts.add(counted(tasks.getStopped(), "stop"));
        }
        if (tasks.getPreStart()) {
            parts.add("pre_start has to succeed first");
        }
        if (tasks.getCanaries() > 0) {
            parts.add("no task restarts before the promotion of " + tasks.getCanaries()
                    + (tasks.getCanaries() == 1 ? " canary" : " canaries"));
        }
        if (tasks.getWaitsForCount() > 0) {
            parts.add("new tasks wait for " + String.join(", ", tasks.getWaitsForList()));
        }
        return parts.isEmpty() ? "no task restarts" : String.join("; ", parts);
    }

    private static String order(TaskTurnover tasks) {
        UpdateConfig update = tasks.getUpdate();
        Duration delay = Durations.duration(update.getDelay());
        boolean together = update.getParallelism() == 0 || update.getParallelism() >= tasks.getReplacedTotal();
        return (together ? "" : update.getParallelism() + " at a time, ")
                + (together || delay.isZero() ? "" : DurationText.compact(delay) + " apart, ")
                + (update.getOrder() == UpdateConfig.Order.START_FIRST
                        ? "new ones start first"
                        : "old ones stop first");
    }

    private static String names(TaskTurnover tasks) {
        if (tasks.getReplacedCount() == 0) {
            return "";
        }
        boolean all = tasks.getReplacedTotal() <= MAX_NAMES;
        return ": " + String.join(", ", tasks.getReplacedList().subList(0, all ? tasks.getReplacedCount() : MAX_NAMES))
                + (all ? "" : ", ...");
    }

    private static String summary(List<StackAction> changes) {
        long services = changes.stream()
                .map(StackAction::getTasks)
                .filter(tasks -> tasks.getReplacedTotal() > 0 && tasks.getWaitsForCount() == 0)
                .count();
        return count(changes, StackAction.Action.CREATE) + " to create, " + count(changes, StackAction.Action.UPDATE)
                + " to update, " + count(changes, StackAction.Action.REMOVE) + " to remove; "
                + counted(sum(changes, TaskTurnover::getReplacedTotal), "restart") + ", "
                + sum(changes, TaskTurnover::getStarted) + " start, " + sum(changes, TaskTurnover::getStopped) + " stop"
                + (services > 1 ? ". " + services + " services start updating at the same time." : "");
    }

    private static long count(List<StackAction> changes, StackAction.Action which) {
        return changes.stream().filter(action -> action.getAction() == which).count();
    }

    private static long sum(List<StackAction> changes, ToLongFunction<TaskTurnover> part) {
        return changes.stream().map(StackAction::getTasks).mapToLong(part).sum();
    }

    private static String counted(long tasks, String verb) {
        return tasks == 1 ? "1 task " + verb + "s" : tasks + " tasks " + verb;
    }

    static Map<String, Object> json(StackAction action, List<Consequence> consequences) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("Action", LetterCase.lower(action.getAction().name()));
        object.put("Kind", StackDeploy.kind(action));
        object.put("Name", action.getName());
        object.put(
                "Changes",
                action.getChangesList().stream().map(StackChanges::json).toList());
        if (action.getKind() == Kind.KIND_SERVICE) {
            object.put("Tasks", json(action.getTasks()));
            object.put(
                    "Consequences",
                    consequences.stream()
                            .filter(one -> one.getService().equals(action.getName()))
                            .map(StackChanges::json)
                            .toList());
        }
        return object;
    }

    private static Map<String, Object> json(Consequence consequence) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("Type", LetterCase.lower(consequence.getType().name()));
        object.put("Object", consequence.getObject());
        object.put("Loss", consequence.getLoss());
        object.put("Text", consequence.getText());
        if (!consequence.getAccept().isEmpty()) {
            object.put("Accept", consequence.getAccept());
        }
        return object;
    }

    private static Map<String, @Nullable Object> json(FieldChange change) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        object.put("Field", change.getField());
        object.put("Before", change.hasBefore() ? change.getBefore() : null);
        object.put("After", change.hasAfter() ? change.getAfter() : null);
        object.put("Hidden", change.getHidden());
        return object;
    }

    private static Map<String, Object> json(TaskTurnover tasks) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("Restarted", tasks.getReplacedTotal());
        object.put("Started", tasks.getStarted());
        object.put("Stopped", tasks.getStopped());
        object.put("WaitFor", tasks.getWaitsForList());
        object.put("PreStart", tasks.getPreStart());
        object.put("Canaries", (long) tasks.getCanaries());
        if (tasks.hasUpdate()) {
            object.put("Order", tasks.getReplacedList());
            object.put("Parallelism", tasks.getUpdate().getParallelism());
            object.put(
                    "Delay",
                    DurationText.compact(Durations.duration(tasks.getUpdate().getDelay())));
            object.put("StartFirst", tasks.getUpdate().getOrder() == UpdateConfig.Order.START_FIRST);
        }
        return object;
    }
}

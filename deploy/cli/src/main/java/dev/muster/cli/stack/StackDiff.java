package dev.muster.cli.stack;

import dev.muster.api.ApplyStackResponse;
import dev.muster.api.StackAction;
import dev.muster.cli.command.Acceptance;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.ConsequenceLines;
import dev.muster.cli.command.ExitCodes;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.Json;
import java.util.List;

/** {@code stack diff}: what a deploy of the files would change. */
final class StackDiff {

    private static final int CHANGES = 1;
    private static final int ERROR = 2;

    static final ExitCodes EXIT_CODES = ExitCodes.of(ERROR)
            .with(0, "a deploy would change nothing")
            .with(CHANGES, "a deploy would change something")
            .with(ERROR, "the files have errors, a deploy would be refused, or the cluster does not respond");

    private StackDiff() {}

    static Flags flags() {
        return StackRequest.flags()
                .bool("show-values", "Show environment values and driver options that may be passwords")
                .text("format", "'json' prints one line of JSON per change");
    }

    static int run(Invocation invocation) {
        var request = StackRequest.read(invocation).dryRun(invocation.is("show-values"));
        return print(invocation, request) ? CHANGES : 0;
    }

    /** Prints the changes; returns whether there are any. Fails if a deploy would be refused. */
    static boolean print(Invocation invocation, StackRequest dryRun) {
        ApplyStackResponse response = dryRun.send(invocation);
        String format = invocation.text("format");
        if (!format.isEmpty() && !format.equals("json")) {
            throw new CommandFailure("--format can only be json");
        }
        List<StackAction> changes = response.getActionsList().stream()
                .filter(action -> action.getAction() != StackAction.Action.UNCHANGED)
                .toList();
        if (format.isEmpty()) {
            StackChanges.text(response.getConsequencesList(), changes).forEach(invocation::print);
        } else {
            ConsequenceLines.warn(invocation, response.getConsequencesList());
            changes.forEach(change ->
                    invocation.print(Json.compact(StackChanges.json(change, response.getConsequencesList()))));
        }
        response.getWarningsList().forEach(invocation::warn);
        Acceptance.requireAll(response.getConsequencesList(), dryRun.accepted());
        return !changes.isEmpty();
    }
}

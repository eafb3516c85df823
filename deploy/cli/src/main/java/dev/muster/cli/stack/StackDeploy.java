package dev.muster.cli.stack;

import dev.muster.api.ApplyStackResponse;
import dev.muster.api.Kind;
import dev.muster.api.StackAction;
import dev.muster.api.text.LetterCase;
import dev.muster.cli.build.StackBuild;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.ConsequenceLines;
import dev.muster.cli.command.ExitCodes;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.progress.StackProgress;
import dev.muster.cli.route.RouteNotes;
import dev.muster.stack.grammar.GoDuration;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** {@code stack deploy}. */
final class StackDeploy {

    static final ExitCodes EXIT_CODES = ExitCodes.of(1)
            .with(0, "the stack is deployed, and unless --detach is given, all its services run or wait for promotion")
            .with(1, "the stack was rejected and nothing was changed, or a service cannot run")
            .with(StackProgress.TIMEOUT, "the --timeout has expired; the deploy continues")
            .with(
                    StackProgress.INTERRUPTED,
                    "Ctrl-C ended the wait; the deploy continues, unless it was still building");

    private StackDeploy() {}

    static Flags flags() {
        return StackRequest.flags()
                .addAll(StackBuild.flags())
                .bool("detach", 'd', "Return immediately: do not wait until the tasks run")
                .duration("timeout", "", "Maximum time to wait for the tasks, such as 5m")
                .quiet("Do not show progress")
                .bool("dry-run", "Change nothing, and show what would change, as stack diff does")
                .text("format", "With --dry-run: 'json' prints one line of JSON per change");
    }

    static void run(Invocation invocation) {
        Optional<Duration> timeout = timeout(invocation);
        checkFlags(invocation);
        StackRequest written = StackRequest.read(invocation);
        StackRequest request = invocation.is("build") ? written.built(invocation) : written.unbuilt(invocation);
        if (invocation.is("dry-run")) {
            boolean changes = StackDiff.print(invocation, request.dryRun(false));
            if (!changes && invocation.text("format").isEmpty()) {
                invocation.print("Nothing would change");
            }
            return;
        }
        ApplyStackResponse response = request.send(invocation);
        response.getActionsList().forEach(action -> print(invocation, action));
        ConsequenceLines.warn(invocation, response.getConsequencesList());
        response.getWarningsList().forEach(invocation::warn);
        String stack = request.request().getStack().getNamespace();
        if (!invocation.is("detach")) {
            var progress = new StackProgress(invocation, invocation.is("quiet"), "muster stack ps " + stack);
            progress.await(services(response, true), services(response, false), timeout);
        }
        RouteNotes.addresses(invocation, request.request().getStack().getServicesList());
    }

    private static void checkFlags(Invocation invocation) {
        if (invocation.has("format") && !invocation.is("dry-run")) {
            throw new CommandFailure("--format needs --dry-run");
        }
        if ((invocation.is("push") || invocation.has("builder")) && !invocation.is("build")) {
            throw new CommandFailure("--push and --builder need --build");
        }
        if (invocation.is("build") && invocation.is("strict-swarm")) {
            throw new CommandFailure("--build cannot be combined with --strict-swarm, which ignores build sections");
        }
    }

    private static Optional<Duration> timeout(Invocation invocation) {
        if (!invocation.has("timeout")) {
            return Optional.empty();
        }
        Duration timeout = GoDuration.parse(invocation.text("timeout"));
        if (timeout.isNegative() || timeout.isZero()) {
            throw new CommandFailure("--timeout must be greater than 0");
        }
        if (invocation.is("detach")) {
            throw new CommandFailure("--timeout and --detach cannot be combined");
        }
        return Optional.of(timeout);
    }

    /** The names of the stack's services, by id. */
    static Map<String, String> services(ApplyStackResponse response, boolean changed) {
        Map<String, String> services = new LinkedHashMap<>();
        for (StackAction action : response.getActionsList()) {
            boolean stays = action.getKind() == Kind.KIND_SERVICE && action.getAction() != StackAction.Action.REMOVE;
            if (stays && changed == (action.getAction() != StackAction.Action.UNCHANGED)) {
                services.put(action.getId(), action.getName());
            }
        }
        return services;
    }

    /** The name, which must not be empty or consist only of quotes and spaces. */
    static String checkedName(String name) {
        if (name.chars().allMatch(letter -> letter == '\'' || letter == '"' || Character.isWhitespace(letter))) {
            throw new CommandFailure("invalid stack name: \"" + name + "\"");
        }
        return name;
    }

    static void print(Invocation invocation, StackAction action) {
        String kind = kind(action);
        String object = kind + " " + action.getName();
        String id = action.getId().isEmpty() ? "" : " (id: " + action.getId() + ")";
        switch (action.getAction()) {
            case CREATE -> invocation.print("Creating " + object);
            case UPDATE -> invocation.print("Updating " + object + (kind.equals("service") ? id : ""));
            case REMOVE -> invocation.print("Removing " + object);
            case UNCHANGED -> {
                if (kind.equals("service")) {
                    invocation.print("Unchanged " + object + id);
                }
            }
            case UNRECOGNIZED -> {}
        }
    }

    static String kind(StackAction action) {
        return LetterCase.lower(action.getKind().name().substring("KIND_".length()))
                .replace('_', ' ');
    }
}

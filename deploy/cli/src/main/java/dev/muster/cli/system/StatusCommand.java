package dev.muster.cli.system;

import dev.muster.api.DismissProblemRequest;
import dev.muster.api.FailoverStatus;
import dev.muster.api.GetHealthRequest;
import dev.muster.api.GetHealthResponse;
import dev.muster.api.HealthProblem;
import dev.muster.api.Timestamps;
import dev.muster.api.call.HealthCalls;
import dev.muster.api.text.LetterCase;
import dev.muster.api.text.ShownText;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.ExitCodes;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.console.LineWrap;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.Json;
import dev.muster.cli.output.AdviceLines;
import dev.muster.cli.output.FailoverLines;
import dev.muster.cli.route.AddressCommands;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.host.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** {@code muster status}: what is wrong in the cluster, worst first. */
public final class StatusCommand {
    private static final String INDENT = " ".repeat("WARNING  ".length());

    private static final ExitCodes EXIT_CODES = ExitCodes.of(2)
            .with(0, "nothing is failing; there may be warnings")
            .with(1, "something is failing, or the managers have no majority")
            .with(2, "the daemon cannot be reached");

    private StatusCommand() {}

    public static Command command() {
        return Command.withExitCode(
                        "status",
                        "[OPTIONS]",
                        "Show what is wrong in the cluster, worst first",
                        StatusCommand::flags,
                        StatusCommand::run)
                .exits(EXIT_CODES);
    }

    private static Flags flags() {
        return new Flags()
                .text("format", "'json' prints one line of JSON per problem")
                .text(
                        "dismiss",
                        "Dismiss the rollback, failed job, failover or lost protection of this name, or a drop in 'managers'");
    }

    private static int run(Invocation invocation) {
        String format = invocation.text("format");
        if (!format.isEmpty() && !format.equals("json")) {
            throw new CommandFailure("--format can only be json");
        }
        if (invocation.has("dismiss")) {
            var request = DismissProblemRequest.newBuilder().setName(invocation.text("dismiss"));
            for (var problem : invocation
                    .call(HealthCalls.dismissProblem(), request.build())
                    .getDismissedList()) {
                invocation.print(format.isEmpty() ? "Dismissed: " + title(problem) : Json.compact(json(problem)));
            }
            return 0;
        }
        var health = fetch(invocation);
        if (format.isEmpty()) {
            var terminal = invocation.console().terminal();
            lines(health, invocation.now()).stream()
                    .map(ShownText::line)
                    .flatMap(line ->
                            terminal.out() ? LineWrap.of(line, INDENT, terminal.columns()).stream() : Stream.of(line))
                    .forEach(invocation::print);
        } else {
            health.getProblemsList().forEach(problem -> invocation.print(Json.compact(json(problem))));
        }
        return health.getProblemsList().stream().anyMatch(StatusCommand::isFailing) ? 1 : 0;
    }

    private static GetHealthResponse fetch(Invocation invocation) {
        try {
            return invocation.call(HealthCalls.getHealth(), GetHealthRequest.getDefaultInstance());
        } catch (DaemonFailure failure) {
            if (!failure.code().equals("unavailable")
                    || !Queries.self(invocation.daemon()).getControlAvailable()) {
                throw failure;
            }
            return GetHealthResponse.newBuilder()
                    .addProblems(HealthProblem.newBuilder()
                            .setTopic(HealthProblem.Topic.MANAGERS)
                            .setSeverity(HealthProblem.Severity.FAILING)
                            .setName("The cluster")
                            .setText("cannot be read or changed")
                            .setWhy(failure.daemonMessage()))
                    .build();
        }
    }

    private static boolean isFailing(HealthProblem problem) {
        return problem.getSeverity() == HealthProblem.Severity.FAILING;
    }

    private static String title(HealthProblem problem) {
        return problem.getName() + " " + problem.getText();
    }

    static List<String> lines(GetHealthResponse health, Instant now) {
        List<String> lines = new ArrayList<>();
        for (var problem : health.getProblemsList()) {
            var age = Duration.between(Timestamps.instant(problem.getSince()), now);
            lines.add(problem.getSeverity() + "  " + title(problem)
                    + (problem.hasSince() ? " (for " + LetterCase.lower(DurationText.rough(age)) + ")" : ""));
            why(problem, health.getProblemsList()).lines().forEach(line -> lines.add(INDENT + line));
            lines.addAll(AdviceLines.aligned(INDENT, problem.getFix().lines().toList()));
        }
        if (health.getMoreProblems() > 0) {
            lines.add("and " + health.getMoreProblems() + " more problems");
        }
        health.getInProgressList().forEach(text -> lines.add("ACTIVE   " + text));
        for (var failover : health.getFailoversList()) {
            if (!says(health, HealthProblem.Topic.FAILOVER, failover, failover.getText())) {
                int shown = says(health, HealthProblem.Topic.FAILED_OVER, failover, "") ? 0 : 1;
                lines.addAll(FailoverLines.of(
                        failover, failover.getPastList().stream().limit(shown).toList()));
            }
        }
        for (var note : health.getNotesList()) {
            lines.addAll(
                    ("NOTE     " + note.replace("\n", "\n" + INDENT)).lines().toList());
        }
        for (var address : health.getAddressesList()) {
            lines.add("ADDRESS  " + AddressCommands.sentence(address));
            if (health.getProblemsCount() == 0) {
                address.getProblemsList().forEach(line -> lines.add(INDENT + line));
            }
        }
        if (health.getProblemsCount() == 0) {
            // For a short time after a change, an obstacle to a failover is shown but is not a problem yet.
            boolean ready = health.getFailoversList().stream()
                    .allMatch(one -> one.getObstacle().isEmpty());
            lines.add((ready ? "No problems: " : "No other problems: ") + health.getNodes()
                    + (health.getNodes() == 1 ? " node, " : " nodes, ")
                    + health.getServices() + (health.getServices() == 1 ? " service" : " services")
                    + ", feature level " + health.getFeatureLevel() + ".");
        }
        return lines;
    }

    /** A lost node's explanation quotes its effects, for its notification. Here, each effect has its own entry. */
    private static String why(HealthProblem problem, List<HealthProblem> all) {
        String why = problem.getWhy();
        for (var effect : all) {
            if (problem.getTopic() == HealthProblem.Topic.NODE
                    && effect.getLostNode().equals(problem.getId())) {
                String title = " " + title(effect) + ".";
                why = why.replace((title + " " + effect.getWhy()).stripTrailing(), "")
                        .replace(title, "");
            }
        }
        return why;
    }

    /** Whether a problem of the service begins with this text. */
    private static boolean says(GetHealthResponse health, HealthProblem.Topic topic, FailoverStatus of, String text) {
        return health.getProblemsList().stream()
                .anyMatch(problem -> problem.getTopic() == topic
                        && problem.getName().equals(of.getService())
                        && problem.getText().startsWith(text));
    }

    private static Map<String, Object> json(HealthProblem problem) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("Severity", LetterCase.lower(problem.getSeverity().name()));
        object.put("Topic", LetterCase.lower(problem.getTopic().name()));
        object.put("ID", problem.getId());
        object.put("Name", problem.getName());
        object.put("Text", problem.getText());
        object.put(
                "Since",
                problem.hasSince() ? Timestamps.instant(problem.getSince()).toString() : "");
        object.put("Why", problem.getWhy());
        object.put("Fix", problem.getFix());
        object.put("Reason", LetterCase.lower(problem.getReason().getCode().name()));
        object.put("LostNode", problem.getLostNode());
        return object;
    }
}

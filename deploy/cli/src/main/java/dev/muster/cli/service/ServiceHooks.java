package dev.muster.cli.service;

import dev.muster.api.Durations;
import dev.muster.api.Hook;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.service.Hooks;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Outline;
import dev.muster.host.DurationText;
import dev.muster.stack.grammar.ShellWords;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The flags for the hooks of a service, and their lines in {@code service inspect --pretty}. */
final class ServiceHooks {
    private static final String TIMEOUT = "pre-start-timeout";
    private static final String STEPS = "; repeat it for several steps, '' for none";

    private ServiceHooks() {}

    static Flags flags(Flags flags) {
        return flags.section("Container")
                .list("pre-start", "command", "Run once before the tasks of a new revision" + STEPS, ShellWords::split)
                .duration(TIMEOUT, "", "Time limit for each step of --pre-start (default 10m)")
                .list("post-start", "command", "Run in each container after its start" + STEPS, ShellWords::split)
                .list("pre-stop", "command", "Run in each container before its stop" + STEPS, ShellWords::split);
    }

    /** A flag replaces all steps of its hook. */
    static void apply(Arguments flags, ServiceSpec.Builder spec) {
        var container = spec.getTaskBuilder().getContainerBuilder();
        var before = container.getHooks();
        Hooks.set(container, name -> {
            var flag = name.replace('_', '-');
            return flags.has(flag) ? steps(flags.list(flag)) : Hooks.steps(before, name);
        });
        if (flags.has(TIMEOUT)) {
            if (container.getHooks().getPreStartCount() == 0) {
                throw new CommandFailure("--" + TIMEOUT + " needs a command: add --pre-start");
            }
            container
                    .getHooksBuilder()
                    .getPreStartBuilderList()
                    .forEach(step -> step.setTimeout(Durations.of(flags.duration(TIMEOUT))));
        }
    }

    private static List<Hook> steps(List<String> lines) {
        return lines.stream()
                .filter(line -> !line.isBlank())
                .map(line ->
                        Hook.newBuilder().addAllCommand(ShellWords.split(line)).build())
                .toList();
    }

    static void print(Service service, Outline out) {
        if (!service.getSpec().getTask().getContainer().hasHooks()) {
            return;
        }
        out.section("Hooks");
        for (var name : Hooks.NAMES) {
            Hooks.steps(Hooks.of(service.getSpec()), name).forEach(step -> out.line(name, text(step)));
        }
        if (Hooks.isUnfinished(service)) {
            out.line("Status", Hooks.hasFailed(service) ? service.getPreStart().getErr() : "waits for pre_start");
        }
        out.end();
    }

    private static String text(Hook step) {
        var settings = Stream.of(
                        step.getImage().isEmpty() ? "" : "image " + step.getImage(),
                        step.getUser().isEmpty() ? "" : "user " + step.getUser(),
                        step.getDir().isEmpty() ? "" : "in " + step.getDir(),
                        String.join(" ", step.getEnvList()),
                        step.getPrivileged() ? "privileged" : "",
                        step.getPerReplica() ? "per replica" : "",
                        step.hasTimeout() ? "timeout " + DurationText.compact(Hooks.timeout(step)) : "")
                .filter(setting -> !setting.isEmpty())
                .collect(Collectors.joining(", "));
        return ShellWords.join(step.getCommandList()) + (settings.isEmpty() ? "" : " (" + settings + ")");
    }
}

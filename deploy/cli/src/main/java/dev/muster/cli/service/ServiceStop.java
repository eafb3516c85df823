package dev.muster.cli.service;

import dev.muster.api.Consequence;
import dev.muster.api.StartServiceRequest;
import dev.muster.api.StopServiceRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.cli.command.Acceptance;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.ConsequenceLines;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.progress.Progress;
import dev.muster.cli.transport.DaemonFailure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** {@code service stop} and {@code service start}: after an error with one service, the others are still changed. */
final class ServiceStop {

    private ServiceStop() {}

    static Command stopCommand() {
        return Command.of(
                "stop",
                "[OPTIONS] SERVICE [SERVICE...]",
                "Stop all tasks of services, but keep the replica count",
                () -> new Flags().bool("detach", 'd', "Return immediately: do not wait until the tasks have stopped"),
                invocation -> each(
                        invocation,
                        id -> invocation.call(
                                ControlCalls.stopService(),
                                StopServiceRequest.newBuilder().setId(id).build()),
                        new Progress(invocation, false)::awaitStop));
    }

    static Command startCommand() {
        return Command.of(
                "start",
                "[OPTIONS] SERVICE [SERVICE...]",
                "Start stopped services",
                () -> ServiceScale.flags()
                        .bool("force", "Start it even if Docker may have its data, after a broken migration"),
                ServiceStop::start);
    }

    private static void start(Invocation invocation) {
        var request = StartServiceRequest.newBuilder()
                .setForce(invocation.is("force"))
                .setShowsConsequences(true)
                .addAllAccepted(Acceptance.names(invocation));
        List<Consequence> consequences = new ArrayList<>();
        each(
                invocation,
                id -> {
                    var response = invocation.call(
                            ControlCalls.startService(), request.setId(id).build());
                    ConsequenceLines.warn(invocation, response.getConsequencesList());
                    consequences.addAll(response.getConsequencesList());
                },
                new Progress(invocation, false)::awaitStart);
        Acceptance.noteUnused(invocation, consequences);
    }

    /** Changes all services before it waits for one, because they may depend on each other. */
    private static void each(Invocation invocation, Consumer<String> change, Consumer<String> await) {
        List<String> problems = new ArrayList<>();
        Map<String, String> changed = new LinkedHashMap<>();
        for (String name : invocation.operands()) {
            attempt(name, problems, () -> {
                String id = ServiceCommands.named(invocation, name).getId();
                change.accept(id);
                changed.put(id, name);
                invocation.print(name);
            });
        }
        if (!invocation.is("detach")) {
            changed.forEach((id, name) -> attempt(name, problems, () -> await.accept(id)));
        }
        CommandFailure.throwIfAny(problems);
    }

    private static void attempt(String name, List<String> problems, Runnable step) {
        try {
            step.run();
        } catch (CommandFailure | DaemonFailure failure) {
            problems.add(name + ": " + failure.getMessage());
        }
    }
}

package dev.muster.cli.service;

import dev.muster.api.Consequence;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.UpdateServiceResponse;
import dev.muster.api.label.AutoscaleSpec;
import dev.muster.api.service.Replicas;
import dev.muster.cli.command.Acceptance;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.ReadModifyWrite;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.progress.Progress;
import dev.muster.cli.transport.DaemonFailure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code service scale}: after an error with one service, the others are still scaled. */
final class ServiceScale {

    private ServiceScale() {}

    static Flags flags() {
        return Acceptance.addTo(new Flags()).bool("detach", 'd', "Return immediately: do not wait until the tasks run");
    }

    static void run(Invocation invocation) {
        for (String argument : invocation.operands()) {
            int equals = argument.indexOf('=');
            if (equals < 1 || equals == argument.length() - 1) {
                throw new CommandFailure("invalid scale specifier '" + argument + "'.\nSee '" + invocation.path()
                        + " --help'.\n\nUsage:  " + invocation.path() + " SERVICE=REPLICAS [SERVICE=REPLICAS...]");
            }
        }
        List<String> problems = new ArrayList<>();
        List<Consequence> consequences = new ArrayList<>();
        Map<String, String> scaled = new LinkedHashMap<>();
        for (String argument : invocation.operands()) {
            String name = argument.substring(0, argument.indexOf('='));
            String value = argument.substring(argument.indexOf('=') + 1);
            try {
                var response = ReadModifyWrite.make(() -> scale(invocation, name, value));
                consequences.addAll(response.getConsequencesList());
                scaled.put(response.getService().getId(), name);
                invocation.print(name + " scaled to " + value);
            } catch (CommandFailure | DaemonFailure failure) {
                problems.add(name + ": " + failure.getMessage());
            }
        }
        if (problems.isEmpty()) {
            Acceptance.noteUnused(invocation, consequences);
        }
        if (!invocation.is("detach")) {
            scaled.forEach((id, name) -> {
                try {
                    new Progress(invocation, false).await(id);
                } catch (CommandFailure failure) {
                    problems.add(name + ": " + failure.getMessage());
                }
            });
        }
        CommandFailure.throwIfAny(problems);
    }

    /** The managers only warn, because they cannot tell a wish to scale from a count that a client sends back. */
    static void refuseIfAutoscaled(ServiceSpec spec, long replicas) {
        if (AutoscaleSpec.LABEL.of(spec).isEmpty()) {
            return;
        }
        String name = spec.getAnnotations().getName();
        String advice = replicas == 0
                ? "To stop it: muster service stop " + name
                : "To change its range, set min and max in: muster service update --autoscale '"
                        + spec.getAnnotations().getLabelsOrThrow(AutoscaleSpec.LABEL.key()) + "' " + name;
        throw new CommandFailure("replicas cannot be set with autoscaling, so nothing was changed.\n" + advice
                + "\nTo end autoscaling: muster service update --autoscale '' --replicas " + replicas + " " + name);
    }

    private static UpdateServiceResponse scale(Invocation invocation, String name, String value) {
        if (!value.matches("[0-9]{1,18}")) {
            throw new CommandFailure("invalid replicas value " + value + ": expected a whole number of 0 or more");
        }
        Service service = ServiceCommands.named(invocation, name);
        refuseIfAutoscaled(service.getSpec(), Long.parseLong(value));
        ServiceSpec.Builder spec = service.getSpec().toBuilder();
        if (Replicas.isReplicated(spec)) {
            spec.getReplicatedBuilder().setReplicas(Long.parseLong(value));
        } else if (spec.hasReplicatedJob()) {
            spec.getReplicatedJobBuilder().setTotalCompletions(Long.parseLong(value));
        } else {
            throw new CommandFailure("scale can only be used with replicated or replicated-job mode");
        }
        var request = UpdateServiceRequest.newBuilder()
                .setId(service.getId())
                .setVersion(service.getMeta().getVersion())
                .setSpec(spec)
                .build();
        return ServiceUpdateCommand.send(invocation, request);
    }
}

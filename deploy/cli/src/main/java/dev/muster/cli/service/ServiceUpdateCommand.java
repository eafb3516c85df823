package dev.muster.cli.service;

import dev.muster.api.GetNetworkRequest;
import dev.muster.api.PauseUpdateRequest;
import dev.muster.api.PromoteServiceRequest;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.UpdateServiceResponse;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.ReleaseCalls;
import dev.muster.api.label.CanarySpec;
import dev.muster.api.service.ReleaseText;
import dev.muster.cli.command.Acceptance;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.Consent;
import dev.muster.cli.command.ConsequenceLines;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.ReadModifyWrite;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.progress.Progress;
import dev.muster.cli.route.RouteNotes;
import dev.muster.cli.transport.DaemonFailure;
import java.util.List;
import java.util.Set;

/** {@code service update}, {@code service pause}, {@code service promote} and {@code service rollback}. */
final class ServiceUpdateCommand {

    private static final Set<String> ALLOWED_WITH_ROLLBACK = Set.of("rollback", "detach", "quiet", Acceptance.FLAG);

    private ServiceUpdateCommand() {}

    static void run(Invocation invocation) {
        if (invocation.is("rollback")) {
            if (!ALLOWED_WITH_ROLLBACK.containsAll(
                    invocation.arguments().given().keySet())) {
                throw invocation.failure("other flags may not be combined with --rollback");
            }
            rollback(invocation);
        } else {
            finish(invocation, ReadModifyWrite.make(() -> send(invocation, changed(invocation))));
        }
    }

    private static UpdateServiceRequest changed(Invocation invocation) {
        Service service = ServiceCommands.named(invocation, invocation.first());
        var update =
                new SpecUpdate(invocation.arguments(), invocation.console(), network -> networkId(invocation, network));
        ServiceSpec spec = update.apply(service.getSpec());
        boolean newImage = invocation.has("image");
        UpdateServiceRequest.Builder request = UpdateServiceRequest.newBuilder()
                .setId(service.getId())
                .setVersion(service.getMeta().getVersion())
                .setSpec(spec)
                .setRegistryAuthFrom(UpdateServiceRequest.AuthFrom.SPEC)
                .setResolveImage(newImage && !invocation.is("no-resolve-image"));
        if (invocation.is("with-registry-auth")) {
            String image = spec.getTask().getContainer().getImage();
            request.setRegistryAuth(ServiceCreate.registryAuth(invocation, image));
        }
        return request.build();
    }

    static void pause(Invocation invocation) {
        String name = invocation.first();
        String id = ServiceCommands.named(invocation, name).getId();
        invocation.call(
                ControlCalls.pauseUpdate(),
                PauseUpdateRequest.newBuilder().setId(id).build());
        invocation.print(name);
    }

    static Command promoteCommand() {
        return Command.of(
                "promote",
                "[OPTIONS] SERVICE",
                "Promote a service's canaries, and continue its update",
                () -> Consent.addTo(waitFlags()),
                ServiceUpdateCommand::promote);
    }

    private static void promote(Invocation invocation) {
        Service service = ServiceCommands.named(invocation, invocation.first());
        CanarySpec.failing(service).ifPresent(failing -> {
            var warning = "WARNING: " + failing + ", and the promotion gives its version to all tasks.";
            if (Consent.isNeeded(invocation)) {
                Consent.require(
                        invocation, List.of(warning, ReleaseText.choices(invocation.first(), true)), "Promote anyway?");
            } else {
                invocation.warn(warning);
            }
        });
        var request = PromoteServiceRequest.newBuilder()
                .setId(service.getId())
                .setRun(service.getCanary().getRun());
        var response = invocation.call(ReleaseCalls.promoteService(), request.build());
        response.getWarningsList().forEach(invocation::warn);
        finish(invocation, response.getService());
    }

    private static Flags waitFlags() {
        return new Flags()
                .bool("detach", 'd', "Return immediately: do not wait until the tasks run")
                .quiet("Do not show progress");
    }

    static Flags rollbackFlags() {
        return Acceptance.addTo(waitFlags())
                .count("to", "0", "Roll back to this revision (see `service history`); the replica count is kept")
                .bool("current-content", "Use what the names of its secrets, configs and image mean today");
    }

    static void rollback(Invocation invocation) {
        Service service = ServiceCommands.named(invocation, invocation.first());
        UpdateServiceRequest request = UpdateServiceRequest.newBuilder()
                .setId(service.getId())
                .setVersion(service.getMeta().getVersion())
                .setRollback(true)
                .setToRevision(invocation.arguments().findNumber("to").orElse(0L))
                .setCurrentContent(invocation.has("current-content") && invocation.is("current-content"))
                .build();
        try {
            finish(invocation, send(invocation, request));
        } catch (DaemonFailure failure) {
            boolean lacksPrevious = request.getToRevision() == 0 && !service.hasPreviousSpec();
            if (!lacksPrevious || !failure.code().equals("failed_precondition")) {
                throw failure;
            }
            String name = invocation.first();
            throw new DaemonFailure(
                    failure.code(),
                    failure.daemonMessage()
                            + "\nTo return to an earlier revision: `muster service rollback --to REVISION " + name
                            + "`. `muster service history " + name + "` lists them.");
        }
    }

    static UpdateServiceResponse send(Invocation invocation, UpdateServiceRequest request) {
        var response = invocation.call(
                ControlCalls.updateService(),
                request.toBuilder()
                        .setShowsConsequences(true)
                        .addAllAccepted(Acceptance.names(invocation))
                        .build());
        ConsequenceLines.warn(invocation, response.getConsequencesList());
        response.getWarningsList().forEach(invocation::warn);
        return response;
    }

    private static void finish(Invocation invocation, UpdateServiceResponse response) {
        Acceptance.noteUnused(invocation, response.getConsequencesList());
        finish(invocation, response.getService());
    }

    private static void finish(Invocation invocation, Service service) {
        invocation.print(invocation.first());
        if (!invocation.is("detach")) {
            new Progress(invocation, invocation.is("quiet")).await(service.getId());
            RouteNotes.problems(invocation, List.of(service.getSpec()));
        }
    }

    private static String networkId(Invocation invocation, String name) {
        var request = GetNetworkRequest.newBuilder().setId(name).build();
        return invocation.call(ControlCalls.getNetwork(), request).getNetwork().getId();
    }
}

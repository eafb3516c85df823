package dev.muster.cli.service;

import dev.muster.api.CreateServiceRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.image.ImageReference;
import dev.muster.cli.auth.RegistryCredentials;
import dev.muster.cli.command.Acceptance;
import dev.muster.cli.command.ConsequenceLines;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.progress.Progress;
import dev.muster.cli.route.RouteNotes;
import java.util.List;

/** {@code service create}. */
final class ServiceCreate {

    private ServiceCreate() {}

    static void run(Invocation invocation) {
        warnOfFlagsAfterTheImage(invocation);
        var spec = new SpecFromFlags(invocation.arguments(), invocation.console()).build();
        CreateServiceRequest.Builder request = CreateServiceRequest.newBuilder()
                .setShowsConsequences(true)
                .addAllAccepted(Acceptance.names(invocation))
                .setSpec(spec)
                .setResolveImage(!invocation.is("no-resolve-image"));
        if (invocation.is("with-registry-auth")) {
            request.setRegistryAuth(
                    registryAuth(invocation, spec.getTask().getContainer().getImage()));
        }
        var response = invocation.call(ControlCalls.createService(), request.build());
        ConsequenceLines.warn(invocation, response.getConsequencesList());
        Acceptance.noteUnused(invocation, response.getConsequencesList());
        response.getWarningsList().forEach(invocation::warn);
        String id = response.getService().getId();
        invocation.print(id);
        if (!invocation.is("detach")) {
            new Progress(invocation, invocation.is("quiet")).await(id);
        }
        RouteNotes.addresses(invocation, List.of(response.getService().getSpec()));
    }

    /** Warns about {@code service create nginx --name web}: words after the image are arguments of the container. */
    private static void warnOfFlagsAfterTheImage(Invocation invocation) {
        List<String> words = invocation.operands();
        if (words.size() < 2 || !words.get(1).startsWith("--")) {
            return;
        }
        String name = words.get(1).substring(2).replaceFirst("=.*", "");
        if (invocation.arguments().flags().named(name).isPresent()) {
            invocation.warn("warning: --" + name + " comes after the image, so the container gets it as an argument;"
                    + " put flags for the service before the image");
        }
    }

    static String registryAuth(Invocation invocation, String image) {
        return RegistryCredentials.load(invocation.console()).header(ImageReference.registryOf(image));
    }
}

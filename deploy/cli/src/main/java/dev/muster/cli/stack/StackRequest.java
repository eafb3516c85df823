package dev.muster.cli.stack;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.ApplyStackResponse;
import dev.muster.api.BuildPlan;
import dev.muster.api.ConsequenceLists;
import dev.muster.api.Kind;
import dev.muster.api.LocalNodeState;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackAction;
import dev.muster.api.StackSpec;
import dev.muster.api.StackVariables;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.image.ImageReference;
import dev.muster.cli.auth.RegistryCredentials;
import dev.muster.cli.build.StackBuild;
import dev.muster.cli.command.Acceptance;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.transport.DaemonAddress;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.host.SizeText;
import dev.muster.stack.HiddenValues;
import dev.muster.stack.StackFiles;
import dev.muster.stack.StackResult;
import dev.muster.stack.StackTexts;
import dev.muster.stack.convert.Builds;
import dev.muster.stack.convert.Places;
import dev.muster.stack.document.Problem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The request of {@code stack deploy} and {@code stack diff}: all objects of the files, applied completely or not at
 * all.
 *
 * @param places the positions of the objects in the files
 * @param hidden removes decrypted values from the cluster's messages
 */
record StackRequest(ApplyStackRequest request, Places places, Builds builds, HiddenValues hidden) {

    static Flags flags() {
        return Acceptance.addTo(StackSources.flags())
                .bool("prune", "Remove the stack's objects that are no longer in the files, except volumes")
                .text(
                        "resolve-image",
                        "string",
                        "always",
                        "When to ask registries for digests: always, changed or never")
                .bool("with-registry-auth", "Send the registries' credentials to the nodes");
    }

    /** Reads the files. Fails if they have mistakes, or if no manager can be asked. */
    static StackRequest read(Invocation invocation) {
        String stack = StackDeploy.checkedName(invocation.first());
        ResolveImage resolve = resolve(invocation.text("resolve-image"));
        StackFiles files = StackSources.read(invocation);
        StackFiles.Reading reading = files.read(stack, StackKey.decryption(invocation, stack));
        StackResult.Parsed parsed = parsed(reading.result());
        parsed.warnings().forEach(invocation::warn);
        String node = managerId(invocation);
        ApplyStackRequest.Builder request = ApplyStackRequest.newBuilder()
                .setClientNode(invocation.daemon().address() instanceof DaemonAddress.Local ? node : "")
                .setStack(parsed.specs())
                .setPrune(invocation.is("prune"))
                .setResolveImage(resolve)
                .addAllAccepted(Acceptance.names(invocation))
                .setVariables(StackVariables.newBuilder().addAllNames(parsed.set()))
                .addAllFiles(StackTexts.kept(files.sources()));
        if (StackTexts.fits(reading.inputs())) {
            request.setInputs(reading.inputs());
        } else {
            invocation.warn("the stack's variables, env files and included files are larger than "
                    + SizeText.of(StackTexts.MAX_BYTES)
                    + ", so the cluster does not keep them for the dashboard");
        }
        if (invocation.is("with-registry-auth")) {
            request.putAllRegistryAuths(auths(invocation, parsed.specs()));
        }
        return new StackRequest(request.build(), parsed.places(), parsed.builds(), reading.hidden());
    }

    /** Builds the stack's images, and returns the request that deploys exactly those. */
    StackRequest built(Invocation invocation) {
        Builds.Read read = builds.read();
        read.warnings().forEach(invocation::warn);
        if (!read.problems().isEmpty()) {
            throw StackSources.failure(read.problems());
        }
        if (read.entries().isEmpty()) {
            invocation.warn("--build has no effect: no service has a build section");
            return this;
        }
        StackSpec stack = StackBuild.run(invocation, request.getStack(), read.entries(), buildPlan(invocation));
        return new StackRequest(request.toBuilder().setStack(stack).build(), places, builds, hidden);
    }

    /** The request for the images that exist already. */
    StackRequest unbuilt(Invocation invocation) {
        if (!builds.services().isEmpty() && !invocation.is("strict-swarm")) {
            invocation.warn("Not building " + String.join(", ", builds.services()) + ": use --build for that");
        }
        return this;
    }

    /** Also finds the stack's mistakes before anything is built. */
    private BuildPlan buildPlan(Invocation invocation) {
        ApplyStackResponse response = apply(
                invocation,
                request.toBuilder()
                        .setDryRun(true)
                        .setPlanBuilds(true)
                        .setResolveImage(ResolveImage.NEVER)
                        .build());
        return response.getBuildPlan();
    }

    StackRequest dryRun(boolean showValues) {
        return new StackRequest(
                request.toBuilder().setDryRun(true).setShowValues(showValues).build(), places, builds, hidden);
    }

    /** Fails if the cluster refuses the stack. The warnings name services that the files no longer have. */
    ApplyStackResponse send(Invocation invocation) {
        List<Service> before = request.getPrune()
                ? List.of()
                : StackCommands.servicesOf(invocation, request.getStack().getNamespace())
                        .getServicesList();
        ApplyStackResponse response =
                apply(invocation, request.toBuilder().setShowsConsequences(true).build());
        Acceptance.noteUnused(invocation, response.getConsequencesList());
        return ConsequenceLists.hiding(hidden, response).toBuilder()
                .addAllWarnings(leftovers(before, response))
                .build();
    }

    /** The accepted names, as the answer of {@link #send} has them. */
    List<String> accepted() {
        return request.getAcceptedList().stream().map(hidden).toList();
    }

    private ApplyStackResponse apply(Invocation invocation, ApplyStackRequest sent) {
        try {
            return invocation.call(ControlCalls.applyStack(), sent);
        } catch (DaemonFailure refusal) {
            // The place in the files of the stack, if the refusal names one of its objects.
            throw new CommandFailure(hidden.apply(places.of(refusal.daemonMessage())
                    .map(place -> place + ": " + refusal.daemonMessage())
                    .orElse(String.valueOf(refusal.getMessage()))));
        }
    }

    /** A service that was renamed or removed in the files keeps running. */
    private static List<String> leftovers(List<Service> before, ApplyStackResponse response) {
        Set<String> deployed = response.getActionsList().stream()
                .filter(action -> action.getKind() == Kind.KIND_SERVICE)
                .map(StackAction::getId)
                .collect(Collectors.toSet());
        return before.stream()
                .filter(service -> !service.getPendingDelete() && !deployed.contains(service.getId()))
                .map(service -> service.getSpec().getAnnotations().getName())
                .sorted()
                .map(name -> "service " + name + " is not in the stack files, but still runs: --prune removes it")
                .toList();
    }

    private static ResolveImage resolve(String word) {
        return switch (word) {
            case "always" -> ResolveImage.ALWAYS;
            case "changed" -> ResolveImage.CHANGED;
            case "never" -> ResolveImage.NEVER;
            default -> throw new CommandFailure("Invalid option " + word + " for flag --resolve-image");
        };
    }

    private static StackResult.Parsed parsed(StackResult result) {
        return switch (result) {
            case StackResult.Parsed parsed -> parsed;
            case StackResult.Invalid(List<Problem> problems) -> throw StackSources.failure(problems);
            case StackResult.Rendered _ -> throw new IllegalStateException("specs were asked for");
        };
    }

    /** A node of a cluster that cannot deploy gives its own reason: it is a worker, is locked, or is starting. */
    private static String managerId(Invocation invocation) {
        var self = Queries.self(invocation.daemon());
        if (!self.getControlAvailable() && self.getState() == LocalNodeState.LOCAL_INACTIVE) {
            throw new CommandFailure(
                    "this node is not a swarm manager. Use \"muster swarm init\" or \"muster swarm join\" to"
                            + " connect this node to swarm and try again");
        }
        return self.getNodeId();
    }

    private static Map<String, String> auths(Invocation invocation, StackSpec specs) {
        RegistryCredentials credentials = RegistryCredentials.load(invocation.console());
        Map<String, String> auths = new TreeMap<>();
        for (ServiceSpec service : specs.getServicesList()) {
            String registry =
                    ImageReference.registryOf(service.getTask().getContainer().getImage());
            auths.computeIfAbsent(registry, credentials::header);
        }
        auths.values().removeIf(String::isEmpty);
        return auths;
    }
}

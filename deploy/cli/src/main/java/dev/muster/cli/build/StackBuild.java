package dev.muster.cli.build;

import dev.muster.api.BuildPlan;
import dev.muster.api.StackSpec;
import dev.muster.api.image.ImageReference;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.stack.convert.Builds;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The builds of {@code stack deploy --build}. No image leaves the builder before all are built. */
public final class StackBuild {

    /** Stands for a new image in a dry run. No registry is asked for an id. */
    private static final String PLACEHOLDER = "sha256:000000000000";

    private StackBuild() {}

    public static Flags flags() {
        return new Flags()
                .bool(
                        "build",
                        "First build the images of services that have a build section, and share them with the cluster")
                .bool("push", "With --build: push the images to their registries, instead of sharing them")
                .addAll(BuildFlags.builder());
    }

    /** Returns the stack with the digests of the new images, so that no other deploy can slip its own in. */
    public static StackSpec run(Invocation invocation, StackSpec stack, List<Builds.Entry> entries, BuildPlan plan) {
        List<BuildJob> jobs = BuildJob.plan(entries, stack, plan);
        Map<String, String> pinned = new HashMap<>();
        if (invocation.is("dry-run")) {
            jobs.forEach(job -> job.names().forEach(name -> {
                pinned.put(name.familiar(), PLACEHOLDER);
                invocation.warn("Would build " + name.familiar() + " for " + String.join(", ", job.platforms())
                        + ". The plan assumes that the image changes, and shows it as " + PLACEHOLDER);
            }));
            return withImages(stack, pinned).clearBuildOnly().build();
        }
        // A made-up name would mean a repository of Docker Hub.
        Set<String> shared = entries.stream()
                .filter(entry ->
                        !invocation.is("push") || stack.getBuildOnlyList().contains(entry.service()))
                .map(Builds.Entry::image)
                .collect(Collectors.toSet());
        try (var workspace = new Workspace(invocation.console(), invocation.is("quiet"))) {
            var session = new BuildSession(invocation, invocation.console().out(), workspace);
            shared.forEach(name -> session.checkShare(BuildFlags.name(name)));
            Map<ImageReference, BuiltImage> images = new LinkedHashMap<>();
            for (BuildJob job : jobs) {
                BuiltImage image = session.build(job.build(), job.platforms(), job.names());
                job.names().forEach(name -> images.put(name, image));
            }
            for (var image : images.entrySet()) {
                ImageReference name = image.getKey();
                String digest = shared.contains(name.familiar())
                        ? session.share(image.getValue(), sharedName(session, name, entries))
                        : session.push(image.getValue(), name);
                pinned.put(name.familiar(), name.withDigest(digest).familiar());
            }
        } catch (IOException failure) {
            throw new CommandFailure("cannot build: " + failure + "\nNothing was deployed");
        } catch (CommandFailure failure) {
            throw new CommandFailure(failure.getMessage() + "\nNothing was deployed", failure.exitCode());
        }
        return withImages(stack, pinned).build();
    }

    /** Services find their image by its digest, so a registry's name can go on meaning the registry's image. */
    private static ImageReference sharedName(BuildSession session, ImageReference name, List<Builds.Entry> entries) {
        if (!session.wouldHideRegistry(name)) {
            return name;
        }
        var entry = entries.stream()
                .filter(one -> one.image().equals(name.familiar()))
                .findFirst()
                .orElseThrow();
        session.say(name.familiar() + " is not pushed, so a deploy without --build uses the registry's image");
        return BuildFlags.name(entry.madeUpImage());
    }

    private static StackSpec.Builder withImages(StackSpec stack, Map<String, String> pinned) {
        UnaryOperator<String> pin = image -> pinned.getOrDefault(ImageReference.familiar(image), image);
        StackSpec.Builder result = stack.toBuilder();
        for (var service : result.getServicesBuilderList()) {
            var container = service.getTaskBuilder().getContainerBuilder();
            container.setImage(pin.apply(container.getImage()));
            if (container.hasHooks()) {
                container
                        .getHooksBuilder()
                        .getPreStartBuilderList()
                        .forEach(hook -> hook.setImage(pin.apply(hook.getImage())));
            }
        }
        return result;
    }
}

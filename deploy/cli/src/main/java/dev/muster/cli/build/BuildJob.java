package dev.muster.cli.build;

import dev.muster.api.BuildPlan;
import dev.muster.api.ContainerSpec;
import dev.muster.api.StackSpec;
import dev.muster.api.image.ImageReference;
import dev.muster.cli.command.CommandFailure;
import dev.muster.stack.convert.Builds;
import dev.muster.stack.convert.ImageBuild;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** One build of a stack, for all services that build in the same way and for the same platforms. */
record BuildJob(ImageBuild build, SortedSet<String> platforms, List<ImageReference> names) {

    /** The builds, each after those of its base images. Fails if a Dockerfile is missing, or no node could run an image. */
    static List<BuildJob> plan(List<Builds.Entry> entries, StackSpec stack, BuildPlan plan) {
        List<BuildJob> jobs = new ArrayList<>();
        for (Builds.Entry entry : entries) {
            SortedSet<String> platforms = platforms(entry.image(), entries, stack, plan);
            BuildJob job = jobs.stream()
                    .filter(other -> other.build.equals(entry.build()) && other.platforms.equals(platforms))
                    .findFirst()
                    .orElse(null);
            if (job == null) {
                job = new BuildJob(entry.build(), platforms, new ArrayList<>());
                jobs.add(job);
            }
            ImageReference name = BuildFlags.name(entry.image());
            if (!job.names.contains(name)) {
                job.names.add(name);
            }
        }
        List<BuildJob> ordered = new ArrayList<>();
        while (!jobs.isEmpty()) {
            jobs.removeFirst().addAfterBases(jobs, ordered);
        }
        return ordered;
    }

    private void addAfterBases(List<BuildJob> left, List<BuildJob> ordered) {
        List<ImageReference> bases = Dockerfiles.read(build, platforms.first()).stream()
                .flatMap(file -> file.images().stream())
                .flatMap(image -> ImageReference.find(image).stream())
                .collect(Collectors.toCollection(ArrayList::new));
        bases.addAll(build.imageContexts().values());
        for (BuildJob other : List.copyOf(left)) {
            if (other.names.stream().anyMatch(bases::contains) && left.remove(other)) {
                other.addAfterBases(left, ordered);
            }
        }
        ordered.add(this);
    }

    /** Those that the files name, or else those of the nodes of all services that use the image. */
    private static SortedSet<String> platforms(
            String image, List<Builds.Entry> entries, StackSpec stack, BuildPlan plan) {
        Set<String> users = stack.getServicesList().stream()
                .filter(service -> uses(service.getTask().getContainer(), image))
                .map(service -> service.getAnnotations().getName())
                .collect(Collectors.toSet());
        SortedSet<String> ofNodes = plan.getTargetsList().stream()
                .filter(target -> users.contains(target.getService()))
                .flatMap(target -> target.getPlatformsList().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        SortedSet<String> named = entries.stream()
                .filter(entry -> entry.image().equals(image))
                .flatMap(entry -> entry.platforms().stream())
                .map(BuildFlags::platform)
                .collect(Collectors.toCollection(TreeSet::new));
        if (named.isEmpty() && ofNodes.isEmpty()) {
            throw new CommandFailure("no node matches the placement constraints of "
                    + String.join(", ", new TreeSet<>(users)) + ", so the platform of " + image
                    + " is not known. Check the constraints, or set build.platforms");
        }
        if (!named.isEmpty()
                && !ofNodes.isEmpty()
                && named.stream().noneMatch(platform -> ofNodes.contains(platform.replaceFirst("/v[0-9.]+$", "")))) {
            throw new CommandFailure("no node could run " + image + ": build.platforms has " + String.join(", ", named)
                    + ", but the matching nodes are " + String.join(", ", ofNodes));
        }
        return named.isEmpty() ? ofNodes : named;
    }

    private static boolean uses(ContainerSpec container, String image) {
        return container.getImage().equals(image)
                || container.getHooks().getPreStartList().stream()
                        .anyMatch(
                                hook -> ImageReference.familiar(hook.getImage()).equals(image));
    }
}

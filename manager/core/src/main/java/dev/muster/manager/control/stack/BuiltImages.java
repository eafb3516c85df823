package dev.muster.manager.control.stack;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.Availability;
import dev.muster.api.BuildPlan;
import dev.muster.api.Node;
import dev.muster.api.Placement;
import dev.muster.api.StackSpec;
import dev.muster.api.image.ImageReference;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.Platforms;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.SharedImages;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The images of a stack that a client builds. Pure. */
final class BuiltImages {

    private BuiltImages() {}

    static BuildPlan plan(ClusterState state, StackSpec stack) {
        var plan = BuildPlan.newBuilder();
        var known = new HashMap<Placement, List<String>>();
        for (var service : stack.getServicesList()) {
            plan.addTargetsBuilder()
                    .setService(service.getAnnotations().getName())
                    .addAllPlatforms(known.computeIfAbsent(
                            service.getTask().getPlacement(), placement -> platforms(state, placement)));
        }
        return plan.build();
    }

    /** Nodes that are down or paused count: they will take tasks again, and an outage must not change the image. */
    private static List<String> platforms(ClusterState state, Placement placement) {
        var constraints = Constraints.of(placement.getConstraintsList());
        List<Node> fitting = state.nodes().values().stream()
                .filter(node -> node.getDescription().hasPlatform())
                .filter(node -> constraints.matches(node) && Platforms.fits(placement.getPlatformsList(), node))
                .toList();
        var inUse = Platforms.namesOf(
                fitting.stream().filter(node -> node.getSpec().getAvailability() != Availability.AVAILABILITY_DRAIN));
        return inUse.isEmpty() ? Platforms.namesOf(fitting.stream()) : inUse;
    }

    /**
     * Pins the services that have a build and name no image, or refuses them. Their images' names are made up, so what a
     * registry has under such a name is somebody else's.
     */
    static ApplyStackRequest pinned(ClusterState state, ApplyStackRequest request) {
        var names = Set.copyOf(request.getStack().getBuildOnlyList());
        if (names.isEmpty()) {
            return request;
        }
        var pinned = request.toBuilder();
        for (var service : pinned.getStackBuilder().getServicesBuilderList()) {
            var name = service.getAnnotations().getName();
            if (!names.contains(name)) {
                continue;
            }
            var container = service.getTaskBuilder().getContainerBuilder();
            var image = container.getImage();
            var running = state.serviceNamed(name)
                    .map(deployed -> deployed.getSpec().getTask().getContainer().getImage())
                    .filter(deployed -> deployed.startsWith(image + "@"))
                    .flatMap(deployed -> shared(state, deployed));
            var found = request.getResolveImage() == ApplyStackRequest.ResolveImage.CHANGED
                    ? running.or(() -> shared(state, image))
                    : shared(state, image).or(() -> running);
            container.setImage(found.orElseThrow(() -> ControlFailure.invalid("service " + name + ": the image " + image
                    + " is not built yet. Use `muster stack deploy --build`, or `muster build -t " + image
                    + " DIRECTORY`")));
        }
        return pinned.build();
    }

    private static Optional<String> shared(ClusterState state, String image) {
        return ImageReference.find(image)
                .flatMap(name -> SharedImages.find(state, name)
                        .map(found -> name.withDigest(found.getId()).familiar()));
    }
}

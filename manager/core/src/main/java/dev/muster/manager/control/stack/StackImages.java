package dev.muster.manager.control.stack;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.image.ImageBuilds;
import dev.muster.api.image.ImageReference;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.control.service.HookImages;
import dev.muster.manager.control.service.ImagePins;
import dev.muster.manager.control.service.Services;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Decides which image each service of a stack runs. Asks the registries as the request specifies: once per image, in
 * parallel. A service with an unchanged image keeps its digest if the registry is unreachable, so a registry outage
 * restarts nothing. For an image that must be signed, it refuses the deploy.
 */
public final class StackImages {
    /** The label in which a stack's service keeps its image as written in the stack file. */
    public static final String IMAGE_LABEL = "com.docker.stack.image";

    /**
     * The services as they are to be stored.
     *
     * @param services with credentials and pinned images, in the request's order
     * @param warnings for the user
     */
    public record Decided(List<ServiceSpec> services, List<String> warnings) {}

    private record Lookup(String image, String auth) {}

    private final ImagePins pins;

    public StackImages(ImagePins pins) {
        this.pins = pins;
    }

    public Decided decide(ClusterState state, ApplyStackRequest request) {
        var services = new ArrayList<ServiceSpec>();
        var answers = new LinkedHashMap<Lookup, Future<ImagePins.Pinned>>();
        var warnings = new LinkedHashSet<String>();
        var local = new HashMap<Integer, ImagePins.Pinned>();
        var asked = new HashSet<Integer>();
        try (var registries = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var spec : request.getStack().getServicesList()) {
                var deployed = state.serviceNamed(spec.getAnnotations().getName());
                var authorized = Services.withAuth(spec, auth(spec, deployed, request.getRegistryAuthsMap()));
                boolean asks = asks(request.getResolveImage(), spec, deployed);
                if (request.getResolveImage() == ResolveImage.NEVER || asks) {
                    pins.local(authorized).ifPresent(found -> local.put(services.size(), found));
                }
                services.add(authorized);
                if (!local.containsKey(services.size() - 1) && asks) {
                    asked.add(services.size() - 1);
                    answers.computeIfAbsent(lookup(authorized), lookup -> registries.submit(() -> pin(lookup)));
                }
            }
            for (var i = 0; i < services.size(); i++) {
                var spec = services.get(i);
                var deployed = state.serviceNamed(spec.getAnnotations().getName());
                if (local.containsKey(i)) {
                    services.set(i, local.get(i).spec());
                    local.get(i).warning().ifPresent(warnings::add);

                } else if (asked.contains(i)) {
                    if (request.getResolveImage() == ResolveImage.NEVER) {
                        pins.forcedLookup(spec).ifPresent(warnings::add);
                    }
                    var pinned = answer(Objects.requireNonNull(answers.get(lookup(spec))));
                    if (deployed.filter(service -> sameImage(spec, service)).isEmpty()) {
                        StackCheck.within("service " + spec.getAnnotations().getName(), pinned::present);
                    }
                    services.set(
                            i, answered(pinned, spec) ? withImage(spec, pinned.spec()) : asDeployed(spec, deployed));
                    warning(pinned, spec, services.get(i)).ifPresent(warnings::add);
                } else if (request.getResolveImage() == ResolveImage.CHANGED) {
                    services.set(i, asDeployed(spec, deployed));
                } else {
                    services.set(i, withDeployedId(spec, deployed));
                }
                var decided = services.get(i);
                if (deployed.isPresent() && request.getResolveImage() == ResolveImage.CHANGED) {
                    decided = HookImages.pinnedAs(decided, deployed.get().getSpec());
                }
                services.set(i, pins.pinHooks(decided, warnings::add));
            }
        }
        return new Decided(services, List.copyOf(warnings));
    }

    /** Nodes do not ask for a tag by themselves if the service keeps its digest. */
    private static Optional<String> warning(ImagePins.Pinned pinned, ServiceSpec asked, ServiceSpec decided) {
        var image = lookup(asked).image();
        boolean kept = !answered(pinned, asked)
                && !pinned.missing()
                && !lookup(decided).image().equals(image);
        return pinned.warning().map(text -> kept ? ImagePins.keptWarning(image, text) : text);
    }

    /** All services with this image share the answer, so it must hold nothing of one of them. */
    private ImagePins.Pinned pin(Lookup lookup) {
        var spec = ServiceSpec.newBuilder();
        spec.getTaskBuilder().getContainerBuilder().setImage(lookup.image());
        return pins.pin(spec.build(), lookup.auth());
    }

    /** Whether the registry has added a digest or platforms to the image. */
    private static boolean answered(ImagePins.Pinned pinned, ServiceSpec asked) {
        var task = pinned.spec().getTask();
        return task.hasPlacement()
                || !task.getContainer().getImage().equals(lookup(asked).image());
    }

    private boolean asks(ResolveImage when, ServiceSpec spec, Optional<Service> deployed) {
        return switch (when) {
            case ALWAYS -> true;
            case CHANGED -> deployed.filter(service -> sameImage(spec, service)).isEmpty();
            case NEVER -> pins.forcedLookup(spec).isPresent();
            case UNRECOGNIZED -> throw ControlFailure.invalid("unknown choice of when to resolve images");
        };
    }

    /** A client that has built the image sends its digest, while the label keeps the name. */
    private static boolean sameImage(ServiceSpec spec, Service deployed) {
        var image = spec.getTask().getContainer().getImage();
        boolean built = !ImageReference.familiar(image).equals(ImageReference.familiar(written(spec)));
        return written(spec).equals(written(deployed.getSpec()))
                && (!built
                        || image.equals(
                                deployed.getSpec().getTask().getContainer().getImage()));
    }

    /** The image as written in the stack file. */
    private static String written(ServiceSpec spec) {
        var image = spec.getTask().getContainer().getImage();
        return spec.getAnnotations().getLabelsOrDefault(IMAGE_LABEL, image);
    }

    private static Lookup lookup(ServiceSpec spec) {
        return new Lookup(spec.getTask().getContainer().getImage(), Services.auth(spec));
    }

    private static String auth(ServiceSpec spec, Optional<Service> deployed, Map<String, String> auths) {
        var registry = ImageReference.registryOf(spec.getTask().getContainer().getImage());
        var given = auths.get(registry);
        return given != null
                ? given
                : deployed.map(service -> Services.auth(service.getSpec())).orElse("");
    }

    /** The spec with the digest that the service runs now, if the service was deployed from the same image. */
    private static ServiceSpec asDeployed(ServiceSpec spec, Optional<Service> deployed) {
        return deployed.filter(service -> sameImage(spec, service))
                .map(service -> withImage(withDeployedId(spec, deployed), service.getSpec()))
                .orElse(spec);
    }

    /** A manager that lacks a local image of another manager restarts nothing. */
    private static ServiceSpec withDeployedId(ServiceSpec spec, Optional<Service> deployed) {
        return ImageBuilds.withId(
                spec,
                deployed.filter(service -> sameImage(spec, service))
                        .flatMap(service -> ImageBuilds.id(service.getSpec())));
    }

    private static ServiceSpec withImage(ServiceSpec spec, ServiceSpec from) {
        var changed = spec.toBuilder();
        changed.getTaskBuilder()
                .getContainerBuilder()
                .setImage(from.getTask().getContainer().getImage());
        return ImagePins.withPlatforms(
                changed.build(), from.getTask().getPlacement().getPlatformsList());
    }

    private static ImagePins.Pinned answer(Future<ImagePins.Pinned> pinned) {
        try {
            return pinned.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ControlFailure refusal) {
                throw refusal;
            }
            throw new IllegalStateException("resolving an image failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ControlFailure.unavailable("interrupted while resolving images");
        }
    }
}

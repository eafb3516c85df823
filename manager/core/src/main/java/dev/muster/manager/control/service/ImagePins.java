package dev.muster.manager.control.service;

import dev.muster.api.Platform;
import dev.muster.api.ServiceSpec;
import dev.muster.api.image.ImageBuilds;
import dev.muster.api.image.ImageReference;
import dev.muster.api.service.Hooks;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.service.ImageResolver.Missing;
import dev.muster.manager.control.service.ImageResolver.Refused;
import dev.muster.manager.control.service.ImageResolver.Resolved;
import dev.muster.manager.control.service.ImageResolver.Unresolved;
import dev.muster.manager.state.query.TrustedImages;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Pins a service's image to the digest its tag stands for, so that all replicas run the same bytes. */
public final class ImagePins {
    /**
     * A spec with its image pinned, or the reason why it is not.
     *
     * @param warning for the user, if the image could not be pinned
     * @param missing whether the reason is that the registry does not have the image
     */
    public record Pinned(ServiceSpec spec, Optional<String> warning, boolean missing) {
        static Pinned quietly(ServiceSpec spec) {
            return new Pinned(spec, Optional.empty(), false);
        }

        /** Refuses a missing image: running tasks would be stopped for new ones that cannot start. */
        public Pinned present() {
            if (missing) {
                throw ControlFailure.invalid(warning.orElseThrow());
            }
            return this;
        }
    }

    private final ImageResolver resolver;
    private final SignedTags signed;

    public ImagePins(ImageResolver resolver) {
        this.resolver = resolver;
        this.signed = new SignedTags(resolver);
    }

    /** See {@link RecentLookups#around}. */
    public ImagePins through(RecentLookups recent, boolean reuses) {
        return new ImagePins(recent.around(resolver, reuses));
    }

    public GoneDigests goneDigests() {
        return new GoneDigests(resolver);
    }

    /** If the image's tag is looked up even when a request asks not to: the note that says so. */
    public Optional<String> forcedLookup(ServiceSpec spec) {
        return signed.rule(image(spec))
                .map(_ -> "image " + image(spec) + " needs a signature, so its registry was still queried.");
    }

    /**
     * The spec of a new or an updated service. An update that only sends the stored image back, as scaling does, never
     * changes it.
     */
    Pinned decide(ServiceSpec spec, Optional<ServiceSpec> before, boolean resolve, String registryAuth) {
        var pinned = decideImage(spec, before, resolve, registryAuth);
        if (!resolve && before.map(Hooks::of).equals(Optional.of(Hooks.of(spec)))) {
            return pinned;
        }
        var notes = new LinkedHashSet<>(pinned.warning().stream().toList());
        var whole = pinHooks(pinned.spec(), notes::add);
        return new Pinned(whole, notes.stream().reduce((first, next) -> first + "\n" + next), pinned.missing());
    }

    /** The age of the shared image to which a spec is pinned, and whether it is lost. */
    Optional<String> sharedNote(ServiceSpec spec) {
        return Optional.of(image(spec))
                .filter(image -> image.contains("@"))
                .flatMap(resolver::shared)
                .map(ImageResolver.Shared::note);
    }

    /** Pins the shared images that hooks name, since nodes fetch them by digest only, and signed ones. */
    public ServiceSpec pinHooks(ServiceSpec spec, Consumer<String> notes) {
        return HookImages.replace(spec, image -> {
            var shared = resolver.shared(image);
            shared.map(ImageResolver.Shared::note).ifPresent(notes);
            return shared.map(ImageResolver.Shared::resolved)
                    .or(() -> signed.resolve(image, TrustedImages.auth(spec, image)))
                    .map(Resolved::pinned)
                    .orElse(image);
        });
    }

    private Pinned decideImage(ServiceSpec spec, Optional<ServiceSpec> before, boolean resolve, String registryAuth) {
        var sameImage = before.filter(old -> image(old).equals(image(spec)));
        if (!resolve
                && sameImage
                        .filter(old -> ImageBuilds.id(old).isEmpty()
                                || ImageBuilds.id(spec).isPresent())
                        .isPresent()) {
            return Pinned.quietly(spec);
        }
        var local = local(spec);
        if (local.isPresent()) {
            return local.get();
        }
        var withoutId = ImageBuilds.withId(spec, Optional.empty());
        if (resolve) {
            return pin(withoutId, registryAuth).present();
        }
        var note = forcedLookup(spec);
        return note.isPresent()
                ? new Pinned(pin(withoutId, registryAuth).spec(), note, false)
                : Pinned.quietly(ImageBuilds.withId(spec, sameImage.flatMap(ImageBuilds::id)));
    }

    /** The spec for an image that is shared, or has its name on this host from tag, load or import; else empty. */
    public Optional<Pinned> local(ServiceSpec spec) {
        var image = image(spec);
        var shared = resolver.shared(image);
        if (shared.isPresent()) {
            return shared.map(found -> new Pinned(
                    withImage(ImageBuilds.withId(spec, Optional.empty()), found.resolved()),
                    Optional.of(found.note()),
                    false));
        }
        var id = resolver.localId(image);
        if (id.isEmpty() || signed.rule(image).isPresent()) {
            return Optional.empty();
        }
        var note = "image " + image + " was tagged, loaded or imported on this manager, so no registry was"
                + " queried. Each node uses its own image of that name, if it has one. `muster image share " + image
                + "` gives all nodes this one; `muster pull " + image
                + "` returns to the registry's image.";
        return Optional.of(new Pinned(ImageBuilds.withId(spec, id), Optional.of(note), false));
    }

    static String image(ServiceSpec spec) {
        return spec.getTask().getContainer().getImage();
    }

    /**
     * The same spec with its image pinned, and with the image's platforms unless it names some. An id is left alone. Of
     * an image that has a digest, only the platforms are looked up; the nodes may have it if the registry has not.
     */
    public Pinned pin(ServiceSpec spec, String registryAuth) {
        var image = image(spec);
        var reference = ImageReference.find(image);
        if (reference.filter(ImageReference::isId).isPresent()) {
            return Pinned.quietly(spec);
        }
        var resolution = signed.resolve(image, registryAuth)
                .map(ImageResolver.Resolution.class::cast)
                .orElseGet(() -> resolver.resolve(image, registryAuth));
        if (reference.flatMap(ImageReference::digest).isPresent()) {
            return Pinned.quietly(resolution instanceof Resolved found ? withPlatforms(spec, found.platforms()) : spec);
        }
        return switch (resolution) {
            case Resolved resolved -> Pinned.quietly(withImage(spec, resolved));
            case Missing missing ->
                new Pinned(
                        spec,
                        Optional.of(missing.reason() + ". If the nodes already have it, add --no-resolve-image"
                                + " (with stack deploy: --resolve-image never)"),
                        true);
            case Refused refused -> new Pinned(spec, Optional.of(warning(image, refused.reason())), false);
            case Unresolved unresolved -> new Pinned(spec, Optional.of(warning(image, unresolved.reason())), false);
        };
    }

    private static ServiceSpec withImage(ServiceSpec spec, Resolved image) {
        var pinned = spec.toBuilder();
        pinned.getTaskBuilder().getContainerBuilder().setImage(image.pinned());
        return withPlatforms(pinned.build(), image.platforms());
    }

    /** Platforms that the spec names stay as they are. */
    public static ServiceSpec withPlatforms(ServiceSpec spec, List<Platform> platforms) {
        if (platforms.isEmpty() || spec.getTask().getPlacement().getPlatformsCount() > 0) {
            return spec;
        }
        var changed = spec.toBuilder();
        changed.getTaskBuilder().getPlacementBuilder().addAllPlatforms(platforms);
        return changed.build();
    }

    /** The same warning for a service that has a digest from an earlier deploy. */
    public static String keptWarning(String image, String warning) {
        return warning.replace(
                warning(image, ""),
                "image " + image
                        + " could not be accessed on a registry, so its services keep the digest that they have.");
    }

    private static String warning(String image, String reason) {
        return "image " + image + " could not be accessed on a registry to record its digest. Each node will access "
                + image + " independently, possibly leading to different nodes running different versions of the image."
                + (reason.isEmpty() ? "" : " Reason: " + reason);
    }
}

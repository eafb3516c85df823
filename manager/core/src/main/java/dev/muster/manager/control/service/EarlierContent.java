package dev.muster.manager.control.service;

import static dev.muster.manager.control.service.ImagePins.image;

import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.image.ImageBuilds;
import dev.muster.api.image.ImageReference;
import dev.muster.api.service.Canaries;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.service.revision.Rejections;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.SharedImages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The secrets, configs and image of a spec that a service had before. A name may mean other content today, so going
 * back follows ids and digests, and is refused if their content is gone. Pure.
 */
public record EarlierContent(ClusterState state, ServiceSpec target) {
    /** Refuses a rollback if there are clauses of {@link #gone}. The command is the way to go on. */
    public static void requireNoneGone(List<String> gone, String command) {
        if (!gone.isEmpty()) {
            throw ControlFailure.precondition("nothing was rolled back: " + String.join("; ", gone)
                    + ". To go back with what the names of secrets, configs and images mean today: " + command);
        }
    }

    /** The target whose secrets and configs stand for their newest versions. */
    public ServiceSpec byName() {
        return UsedPayload.withIds(target, used -> used.name().isEmpty() ? used.id() : "");
    }

    /** A clause for each part that cannot be brought back. */
    public List<String> gone() {
        var gone = new ArrayList<String>();
        for (var used : UsedPayload.of(target)) {
            if (!used.id().isEmpty() && used.stored(state).isEmpty()) {
                gone.add("the version of " + used.title() + " that " + Names.of(target) + " had has been removed");
            }
        }
        if (changesImage() && isLostShare()) {
            gone.add("no manager has the layers of the shared image " + image(target) + " any more");
        } else if (changesImage() && isReplacedBuild()) {
            gone.add("image " + image(target) + " has been replaced by another build of that name. Only shared images"
                    + " (`muster image share`) and those of a registry keep their earlier builds");
        }
        return gone;
    }

    /** Sentences on what the service gets, where that is not what the name means today, or may not be what it had. */
    public List<String> notes() {
        var notes = new ArrayList<String>();
        var present = service().map(one -> UsedPayload.of(one.getSpec())).orElse(List.of());
        for (var used : UsedPayload.of(target)) {
            var stored = used.stored(state);
            used.newest(state)
                    .filter(newest -> stored.isPresent() && !newest.equals(stored.get()) && !present.contains(used))
                    .ifPresent(newest -> notes.add(Names.of(target) + " returns to "
                            + UsedPayload.version(state, used.id()) + " of " + used.title()
                            + (used.kind() == Kind.KIND_SECRET ? ", which must still be valid" : "")
                            + "; the newest is "
                            + UsedPayload.version(newest)));
        }
        var steps =
                service().stream().flatMap(one -> HookImages.of(one.getSpec())).toList();
        var own = changesImage() && !isReplacedBuild() ? Stream.of(image(target)) : Stream.<String>empty();
        Stream.concat(own, HookImages.of(target).filter(image -> !steps.contains(image)))
                .filter(image -> ImageReference.find(image)
                        .filter(name -> name.digest().isEmpty() && !name.isId())
                        .isPresent())
                .distinct()
                .forEach(image -> notes.add("image " + image + " has no recorded digest, so " + Names.of(target)
                        + " gets what that name means today"));
        return notes;
    }

    /** For any change of a service: the versions of secrets and configs that come back after they were rolled back. */
    public static List<String> rejected(ClusterState state, Service before, ServiceSpec after) {
        var warnings = new ArrayList<String>();
        var present = UsedPayload.of(before.getSpec());
        for (var used : UsedPayload.of(after)) {
            var users = state.revisions(before.getId()).values().stream()
                    .filter(one -> UsedPayload.of(one.getTask().getContainer()).contains(used))
                    .map(ServiceRevision::getRevision)
                    .collect(Collectors.partitioningBy(
                            number -> Rejections.of(before, number).isPresent()));
            if (!present.contains(used) && users.getOrDefault(false, List.of()).isEmpty()) {
                users.getOrDefault(true, List.of()).stream()
                        .max(Comparator.naturalOrder())
                        .ifPresent(number -> warnings.add(Names.of(after) + " gets "
                                + UsedPayload.version(state, used.id()) + " of " + used.title()
                                + " again, which was rejected with revision " + number));
            }
        }
        return warnings;
    }

    private Optional<Service> service() {
        return state.serviceNamed(Names.of(target));
    }

    /** The end of a trial leaves the old tasks as they are. */
    private boolean changesImage() {
        return service()
                .map(one -> Canaries.stable(one).getSpec())
                .filter(now ->
                        image(now).equals(image(target)) && ImageBuilds.id(now).equals(ImageBuilds.id(target)))
                .isEmpty();
    }

    private boolean isLostShare() {
        return ImageReference.find(image(target))
                .flatMap(ImageReference::digest)
                .flatMap(digest -> SharedImages.withDigest(state, digest))
                .filter(shared -> shared.getHoldersList().stream()
                        .noneMatch(id -> state.managers().containsKey(id)))
                .isPresent();
    }

    /** Nodes know such an image only by its name, so they have the build that was deployed last. */
    private boolean isReplacedBuild() {
        return service().stream()
                .flatMap(one -> state.revisions(one.getId()).values().stream())
                .filter(one -> one.getTask().getContainer().getImage().equals(image(target)))
                .max(Comparator.comparingLong(ServiceRevision::getRevision))
                .filter(last -> ImageBuilds.replaces(
                        ServiceSpec.newBuilder().setTask(last.getTask()).build(), target))
                .isPresent();
    }
}

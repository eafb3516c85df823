package dev.muster.manager.control.loop;

import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.UpdateStatus;
import dev.muster.api.image.ImageReference;
import dev.muster.api.label.FollowSpec;
import dev.muster.api.text.ShownText;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.control.service.ImagePins;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.control.service.ImageResolver.Missing;
import dev.muster.manager.control.service.ImageResolver.Refused;
import dev.muster.manager.control.service.ImageResolver.Resolved;
import dev.muster.manager.control.service.ImageResolver.Unresolved;
import dev.muster.manager.control.service.PausedUpdates;
import dev.muster.manager.control.service.Services;
import dev.muster.manager.service.placement.Platforms;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.write.CurrentActor;
import java.util.List;
import java.util.Optional;

/** Updates services to the digest that their tag has now. Blocks; any thread. */
record TagUpdates(Transactions transactions, Services services, ImageResolver registries) {
    private static final int SHORT_DIGEST = "sha256:".length() + 12;
    private static final int MAX_ERROR_LENGTH = 1000;

    /** Services share a request only if they have the same credentials. */
    record Tag(String image, String auth) {
        /** For the log, without the credentials. */
        @Override
        public String toString() {
            return image;
        }
    }

    /** @param followers as they were before the registry is asked */
    void check(Tag tag, List<Service> followers) {
        var answer = registries.head(tag.image(), tag.auth());
        if (answer instanceof Resolved head && followers.stream().anyMatch(service -> wants(service, head))) {
            // For the platforms. Registries count this request as a pull.
            answer = registries.resolve(head.pinned(), tag.auth());
        }
        for (var service : followers) {
            var error = switch (answer) {
                case Resolved found -> wants(service, found) ? update(service, found) : "";
                case Missing(String reason) -> reason;
                case Refused(String reason) -> reason;
                case Unresolved(String reason) -> reason;
            };
            store(service, ShownText.line(error.substring(0, Math.min(error.length(), MAX_ERROR_LENGTH))));
        }
    }

    /** An update would end a rollback that is under way, and a pause that a person has asked for. */
    private static boolean wants(Service service, Resolved image) {
        var update = service.getUpdateStatus();
        return FollowSpec.LABEL.isIn(service.getSpec())
                && !FollowSpec.digest(service.getSpec()).equals(Optional.of(digest(image)))
                && !service.getFollow().getRolledBackList().contains(digest(image))
                && update.getState() != UpdateStatus.State.ROLLBACK_STARTED
                && !PausedUpdates.isOnRequest(update);
    }

    /** Returns the reason if the update is refused. */
    private String update(Service before, Resolved image) {
        // An image that a user has given meanwhile may be newer than the registry's answer.
        var current = transactions
                .afterwards()
                .service(before.getId())
                .filter(service -> image(service).equals(image(before)) && wants(service, image));
        if (current.isEmpty()) {
            return "";
        }
        var service = current.get();
        var request = UpdateServiceRequest.newBuilder()
                .setId(service.getId())
                .setVersion(service.getMeta().getVersion())
                .setSpec(withImage(service.getSpec(), image))
                .build();
        var digest = digest(image).substring(0, SHORT_DIGEST);
        var reason = FollowSpec.digest(service.getSpec())
                        .map(old -> old.substring(0, SHORT_DIGEST))
                        .orElse("no digest") + " → " + digest + ": the new digest of "
                + image.pinned().replaceFirst("@.*", "");
        try {
            CurrentActor.as(
                    ChangeSetBuilder.MANAGERS, () -> services.prepare(request).writeAutomatic("FollowTag", reason));
            return "";
        } catch (ControlFailure e) {
            return "not updated to " + digest + ": " + e.text();
        }
    }

    /** The stored platforms may be a user's choice, so they are replaced only if the image has none of them. */
    private static ServiceSpec withImage(ServiceSpec spec, Resolved image) {
        var next = spec.toBuilder();
        next.getTaskBuilder().getContainerBuilder().setImage(image.pinned());
        var offered = Platforms.names(image.platforms());
        if (!offered.isEmpty()) {
            var kept = spec.getTask().getPlacement().getPlatformsList().stream()
                    .filter(platform -> offered.containsAll(Platforms.names(List.of(platform))))
                    .toList();
            next.getTaskBuilder().getPlacementBuilder().clearPlatforms().addAllPlatforms(kept);
        }
        return ImagePins.withPlatforms(next.build(), image.platforms());
    }

    /** @param error empty if there is none */
    void store(Service read, String error) {
        if (!read.getFollow().getError().equals(error)
                && !Thread.currentThread().isInterrupted()) {
            transactions.commit(
                    "CheckTag",
                    (state, changes) -> state.service(read.getId())
                            .map(service -> service.toBuilder()
                                    .setFollow(service.getFollow().toBuilder().setError(error)))
                            .map(service -> changes.update(service.build())));
        }
    }

    private static String image(Service service) {
        return service.getSpec().getTask().getContainer().getImage();
    }

    private static String digest(Resolved image) {
        return ImageReference.parse(image.pinned()).digest().orElseThrow();
    }
}

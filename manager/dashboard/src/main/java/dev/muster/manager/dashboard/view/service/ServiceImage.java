package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Service;
import dev.muster.api.SharedName;
import dev.muster.api.image.ImageReference;
import dev.muster.manager.dashboard.view.Images;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.text.Words;
import java.util.Optional;

/**
 * What a service's page says about shared images. Pure.
 *
 * @param link to the image in the list
 * @param outdated whether the name means another image now
 */
public record ServiceImage(String name, String link, String text, boolean outdated) {

    /** Empty if neither the service's image nor its name is shared. */
    static Optional<ServiceImage> of(PageModel model, Service service) {
        return ImageReference.find(service.getSpec().getTask().getContainer().getImage())
                .flatMap(reference -> of(model, reference));
    }

    private static Optional<ServiceImage> of(PageModel model, ImageReference reference) {
        var pinned = reference.digest().flatMap(digest -> SharedImages.withDigest(model.state(), digest));
        var named = reference.tag().flatMap(_ -> SharedImages.named(model.state(), reference));
        var name = Images.name(reference.familiar());
        var link = "/images?q="
                + pinned.map(image -> Words.shortDigests(image.getId())).orElse(name);
        if (named.isEmpty()) {
            var text = reference.tag().isEmpty()
                    ? "is a shared image, named by its digest."
                    : "is no longer shared under this name. The managers keep the image for this service.";
            return pinned.map(_ -> new ServiceImage(name, link, text, false));
        }
        var by = named.get().getSharedBy();
        var when = model.age(named.get().getSharedAt()).text() + " ago" + (by.isEmpty() ? "" : " by " + by);
        if (named.map(SharedName::getDigest).equals(reference.digest())) {
            return Optional.of(new ServiceImage(name, link, "was shared " + when + ". It needs no registry.", false));
        }
        var text = pinned.isPresent()
                ? "was shared again " + when + ". The service keeps the earlier image until its next deploy."
                : "was shared " + when + ". The service uses the shared image at its next deploy.";
        return Optional.of(new ServiceImage(name, link, text, true));
    }
}

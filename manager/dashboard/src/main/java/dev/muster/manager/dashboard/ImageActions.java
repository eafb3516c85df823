package dev.muster.manager.dashboard;

import dev.muster.api.UnshareImageRequest;
import dev.muster.api.call.ImageCalls;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.dashboard.Outcome.Done;

/** Unshares images. One request. */
record ImageActions(Calls calls) {

    static void addTo(Actions actions) {

        actions.of(ImageActions::new, "image")
                .add("unshare-image", ImageCalls.unshareImage().rule(), ImageActions::unshare);
    }

    private Done unshare(Form form) {
        String name = form.text("image");
        form.requireConfirmation(name);
        calls.call(
                ImageCalls.unshareImage(),
                UnshareImageRequest.newBuilder()
                        .setName(name)
                        .setDigest(form.text("digest"))
                        .build());
        return new Done(name + " is no longer shared.");
    }
}

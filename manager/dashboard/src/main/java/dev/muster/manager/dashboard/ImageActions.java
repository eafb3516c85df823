package dev.muster.manager.dashboard;

import dev.muster.api.ControlCalls;
import dev.muster.api.ImageCalls;
import dev.muster.api.UnshareImageRequest;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.view.service.ServiceView;
import dev.muster.rpc.UserRole;

/** Gives a service another image and changes nothing else, as a deployer may; and unshares images. One request. */
record ImageActions(Calls calls) {

    static void addTo(Actions actions) {
        actions.of(ImageActions::new, "id")
                .add("image", ControlCalls.updateService().rule().needing(UserRole.DEPLOYER), ImageActions::change);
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

    /** The same name is looked up again, because its tag may stand for a newer image. */
    private Done change(Form form) {
        String image = form.text("image").strip();
        if (image.isEmpty()) {
            throw new HttpFailure(400, "A service needs an image.");
        }
        var before = new ServiceActions(calls).service(form.text("id"));
        var spec = before.getSpec().toBuilder();
        spec.getTaskBuilder().getContainerBuilder().setImage(image);
        if (spec.getTask().hasPlacement()) {
            spec.getTaskBuilder().getPlacementBuilder().clearPlatforms();
        }
        var answer = calls.call(
                ControlCalls.updateService(),
                UpdateServiceRequest.newBuilder()
                        .setId(before.getId())
                        .setVersion(form.number("version"))
                        .setSpec(spec)
                        .setResolveImage(true)
                        .build());
        var after = answer.getService();
        String name = after.getSpec().getAnnotations().getName();
        String warnings = String.join(" ", answer.getWarningsList());
        return after.getRevision() == before.getRevision()
                ? new Done((name + " already has this image. " + warnings).strip())
                : new Done(
                        (name + " is being updated to " + image + ". " + warnings).strip(),
                        "Undo",
                        "/do/rollback",
                        ServiceView.fields(after));
    }
}

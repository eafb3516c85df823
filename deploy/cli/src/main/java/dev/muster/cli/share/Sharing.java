package dev.muster.cli.share;

import dev.muster.api.Blob;
import dev.muster.api.FindLayersRequest;
import dev.muster.api.ShareImageRequest;
import dev.muster.api.ShareImageResponse;
import dev.muster.api.call.ImageCalls;
import dev.muster.api.image.ImageReference;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.host.DurationText;
import dev.muster.host.SizeText;
import dev.muster.oci.ArchivedImage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Shares images: asks which layers the cluster has, sends the others, and names the image. Used by one thread. */
public final class Sharing {

    /** Enough to copy 10 GiB between managers at 50 Mbit/s. */
    private static final Duration STORE_TIMEOUT = Duration.ofMinutes(30);

    private final Invocation invocation;
    private final boolean quiet;

    public Sharing(Invocation invocation) {
        this(invocation, false);
    }

    /** If {@code quiet}, prints only warnings. */
    public Sharing(Invocation invocation, boolean quiet) {
        this.invocation = invocation;
        this.quiet = quiet;
    }

    /** Fails if the cluster would refuse the name, so that nothing is built or saved in vain. */
    public void check(String name) {
        find(name, List.of());
    }

    /** The same for an image that is yet to be built, and so has no signature. */
    public void checkNewBuild(String name) {
        invocation.call(
                ImageCalls.findLayers(),
                FindLayersRequest.newBuilder()
                        .setName(tagged(name))
                        .setNewBuild(true)
                        .build());
    }

    /**
     * Shares an image, and prints the progress and the result.
     *
     * @param archives in the OCI's or Docker's form; several hold one image for different platforms
     */
    public ShareImageResponse share(String name, List<Path> archives) {
        List<ImageArchive> open = new ArrayList<>();
        try {
            var image = ArchivedImage.EMPTY;
            for (Path file : archives) {
                open.add(ImageArchive.open(invocation.console(), file));
                image = image.plus(open.getLast().image(tagged(name)));
            }
            return share(name, image);
        } finally {
            open.forEach(ImageArchive::close);
        }
    }

    ShareImageResponse share(String name, ArchivedImage image) {
        checkPlatforms(name, image);
        var layers = image.layers();
        Map<String, Blob> stored = new HashMap<>();
        find(name, layers).forEach(blob -> stored.put(blob.getDiffId(), blob));
        var missing = layers.stream()
                .filter(layer -> !stored.containsKey(layer.diffId()))
                .toList();
        List<Blob> sent;
        ShareImageResponse response;
        try (var progress = new ShareProgress(invocation.console(), quiet)) {
            sent = new LayerUploads(invocation, progress).send(missing);
            sent.forEach(blob -> stored.put(blob.getDiffId(), blob));
            var request = ShareImageRequest.newBuilder().setName(name);
            for (var variant : image.variants()) {
                var added = request.addVariantsBuilder().setConfig(variant.config());
                variant.layers().forEach(layer -> added.addLayers(Objects.requireNonNull(stored.get(layer.diffId()))));
            }
            response = store(request, progress);
        }
        if (!quiet) {
            invocation.print("Sharing " + name + ": " + summary(response, sent, layers.size()));
            invocation.console().out().flush();
        }
        response.getWarningsList().forEach(warning -> invocation.warn("WARNING: " + warning));
        return response;
    }

    /** The manager answers every few seconds until a majority has the image, and fails if they cannot get it. */
    private ShareImageResponse store(ShareImageRequest.Builder request, ShareProgress progress) {
        String step = "Storing " + request.getName();
        progress.show(step);
        long start = invocation.console().nanos().getAsLong();
        while (true) {
            var response = new Retries(invocation.console(), progress)
                    .run(() -> invocation.call(ImageCalls.shareImage(), request.build()));
            if (!response.getPending()) {
                return response;
            }
            String holders =
                    "on " + response.getImage().getHoldersCount() + " of " + response.getManagers() + " managers";
            if (invocation.console().nanos().getAsLong() - start > STORE_TIMEOUT.toNanos()) {
                throw new CommandFailure(
                        request.getName() + " is not shared: after " + DurationText.exact(STORE_TIMEOUT)
                                + " it is only " + holders + ". Check `muster node ls`, and run the command again");
            }
            progress.show(step + ": " + holders);
            request.setRepeat(true);
        }
    }

    private void checkPlatforms(String name, ArchivedImage image) {
        List<String> platforms = image.platforms();
        String absent = image.absent().stream()
                .filter(each -> !platforms.contains(each))
                .collect(Collectors.joining(", "));
        if (platforms.isEmpty()) {
            throw new CommandFailure(
                    "the archive is missing files of " + name + " for " + absent + ": save the image again");
        }
        if (Set.copyOf(platforms).size() < platforms.size()) {
            throw new CommandFailure("several images for one platform could be " + name + " ("
                    + String.join(", ", platforms) + "): save only one, or save them with names");
        }
        if (!absent.isEmpty()) {
            invocation.warn("WARNING: " + name + " is shared for " + String.join(", ", platforms)
                    + " only: the archive does not contain " + absent);
        }
    }

    private List<Blob> find(String name, List<ArchivedImage.Layer> layers) {
        var request = FindLayersRequest.newBuilder().setName(tagged(name));
        layers.forEach(layer -> request.addDiffIds(layer.diffId()));
        return invocation.call(ImageCalls.findLayers(), request.build()).getLayersList();
    }

    private static String summary(ShareImageResponse response, List<Blob> sent, int layers) {
        String change = sent.size() + " of " + layers + (layers == 1 ? " layer" : " layers")
                + (sent.size() == 1 ? " is" : " are") + " new, "
                + SizeText.onDisk(sent.stream().mapToLong(Blob::getSize).sum());
        if (sent.isEmpty()) {
            change = response.getUnchanged() ? "unchanged" : "no new layers";
        }
        int holders = response.getImage().getHoldersCount();
        int managers = Math.max(holders, response.getManagers());
        return change + "; stored on " + (holders < managers ? holders + " of " : "") + managers
                + (managers == 1 ? " manager" : " managers");
    }

    /** The short form of a name that can be shared, with its tag. */
    static String tagged(String name) {
        ImageReference reference = reference(name);
        if (reference.digest().isPresent() || reference.isId()) {
            throw new CommandFailure(
                    "cannot share " + name + ": a shared image needs a name without a digest, such as app:1");
        }
        return reference.familiar();
    }

    public static ImageReference reference(String name) {
        try {
            return ImageReference.parse(name);
        } catch (IllegalArgumentException failure) {
            throw new CommandFailure(String.valueOf(failure.getMessage()));
        }
    }
}

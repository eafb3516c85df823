package dev.muster.manager.control.image;

import dev.muster.api.Actor;
import dev.muster.api.FindLayersRequest;
import dev.muster.api.FindLayersResponse;
import dev.muster.api.Kind;
import dev.muster.api.PruneSharedImagesRequest;
import dev.muster.api.PruneSharedImagesResponse;
import dev.muster.api.ShareImageRequest;
import dev.muster.api.ShareImageResponse;
import dev.muster.api.SharedImage;
import dev.muster.api.SharedName;
import dev.muster.api.Timestamps;
import dev.muster.api.UploadLayerRequest;
import dev.muster.api.UploadLayerResponse;
import dev.muster.api.image.ImageReference;
import dev.muster.blob.BlobFailure;
import dev.muster.blob.BlobStore;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.image.shared.ImageStore;
import dev.muster.manager.service.placement.Platforms;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.state.proposal.ReadFailedException;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.manager.state.write.Writer;
import dev.muster.rpc.RpcCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Shares images. An image enters the state without a name, which makes the other managers copy it; it gets the name when
 * a majority has reported a copy. Every call may be repeated. Any thread.
 */
public final class ImageShares {
    /** How long one call waits for copies. */
    public static final Duration WAIT = Duration.ofSeconds(10);

    /** How long a prune spares an image that a share is waiting for, or that a deploy may just have looked up. */
    private static final Duration BUSY = Duration.ofMinutes(1);

    /** Of images, and of names. Each manager looks at the files of all twice a minute. */
    private static final int MAX_IMAGES = 2000;

    private final Transactions transactions;
    private final Optional<ImageStore> store;
    private final Duration wait;

    public ImageShares(Transactions transactions, Optional<ImageStore> store, Duration wait) {
        this.transactions = transactions;
        this.store = store;
        this.wait = wait;
    }

    /** Refuses a name that must not be shared. Runs before the upload, and again when the name moves. */
    private static void admit(ClusterState state, ImageReference name) {
        if (SharedImages.named(state, name).isEmpty()
                && state.objects(Kind.KIND_SHARED_NAME).size() >= MAX_IMAGES) {
            throw ControlFailure.precondition(
                    "a cluster has at most " + MAX_IMAGES + " shared names: remove some with `muster image unshare`");
        }
    }

    public FindLayersResponse find(FindLayersRequest request) {
        var state = transactions.read();
        var name = ImageCatalog.name(request.getName());
        admit(state, name);
        if (request.getNewBuild()) {
            SignedOriginal.refuseNewBuild(state, name);
        }
        var _ = SignedOriginal.require(state, name, transactions.signatures());
        if (!request.getDiffIdsList().stream().allMatch(BlobStore::isDigest)) {
            throw ControlFailure.invalid("the diff id of a layer must be a SHA-256 digest");
        }
        var layers = inStore(here -> here.files().find(Set.copyOf(request.getDiffIdsList())));
        return FindLayersResponse.newBuilder().addAllLayers(layers).build();
    }

    public UploadLayerResponse upload(UploadLayerRequest request) {
        long offset = inStore(here -> here.uploads().receive(request));
        return UploadLayerResponse.newBuilder().setOffset(offset).build();
    }

    public ShareImageResponse share(ShareImageRequest request) {
        var name = ImageCatalog.name(request.getName());
        var state = transactions.read();
        admit(state, name);
        var original = SignedOriginal.require(state, name, transactions.signatures());
        var present = SharedImages.find(state, name)
                .filter(image -> original.map(signed -> signed.covers(image)).orElse(true));
        var digest = inStore(here -> {
            var made = Manifests.of(request.getVariantsList());
            original.ifPresent(signed -> signed.requireCovers(made.image()));
            var image = stored(here, made, present);
            unaudited((current, changes) -> announce(current, changes, image, here.nodeId(), request.getRepeat()));
            here.files().release(image.getBlobsList());
            return image.getId();
        });
        transactions.await(
                current -> SharedImages.withDigest(current, digest)
                        .map(image -> new Copies(current, image))
                        .filter(copies -> copies.possible() && !copies.enough())
                        .isEmpty(),
                wait);
        var copies = copies(transactions.afterwards(), digest);
        if (!copies.possible()) {
            unaudited((current, changes) -> SharedImages.referrers(current).containsKey(digest)
                    ? changes
                    : changes.delete(copies(current, digest).image()));
            throw ControlFailure.precondition(name.familiar()
                    + " is not shared, because a majority of the managers cannot store it (" + copies.reasons()
                    + ")");
        }
        return transactions.commit(
                "ShareImage", (current, changes) -> moveName(copies(current, digest), changes, name, original));
    }

    /** The image to share, with all its blobs on this manager: the name's present one if it has the same content. */
    private static SharedImage stored(ImageStore here, Manifests made, Optional<SharedImage> present)
            throws IOException, InterruptedException {
        if (present.isPresent()
                && present.get().getContentId().equals(made.image().getContentId())
                && here.files().claimAll(present.get())) {
            return present.get();
        }
        for (var blob : made.image().getBlobsList().reversed()) {
            var document = made.documents().get(blob);
            if (document != null) {
                here.uploads().put(blob, document);
            } else if (!here.uploads().has(blob)) {
                throw ControlFailure.precondition("this manager does not have layer " + blob.getDigest()
                        + ": share the image again, and send all requests to one manager");
            }
        }
        return made.image();
    }

    /** Asks the other managers to confirm their copies, even known ones: a file may have been lost since. */
    private static ChangeSetBuilder announce(
            ClusterState state, ChangeSetBuilder changes, SharedImage image, String self, boolean repeat) {
        var before = SharedImages.withDigest(state, image.getId());
        if (before.isEmpty() && state.objects(Kind.KIND_SHARED_IMAGE).size() >= MAX_IMAGES) {
            throw ControlFailure.precondition(
                    "a cluster keeps at most " + MAX_IMAGES
                            + " shared images: remove names with `muster image unshare`, then run `muster image prune --shared`");
        }
        var next = busy(before.orElse(image), changes).removeCopyFailures(self);
        var holders = new TreeSet<>(next.getHoldersList());
        holders.add(self);
        next.clearHolders().addAllHolders(holders);
        if (before.isEmpty() || !repeat) {
            next.clearAwaited()
                    .addAllAwaited(state.managers().keySet().stream()
                            .filter(id -> !id.equals(self))
                            .toList());
        }
        if (before.isEmpty() || next.hasUnusedSince()) {
            next.setUnusedSince(Timestamps.of(changes.at()));
        }
        return before.isEmpty() ? changes.create(next.build()) : changes.update(next.build());
    }

    private static ShareImageResponse moveName(
            Copies copies, ChangeSetBuilder changes, ImageReference name, Optional<SignedOriginal> original) {
        var state = copies.state();
        var response =
                ShareImageResponse.newBuilder().setManagers(copies.managers().size());
        if (!copies.enough()) {
            return response.setImage(copies.image()).setPending(true).build();
        }
        admit(state, name);
        var image = original.map(signed -> signed.notedOn(copies.image())).orElse(copies.image()).toBuilder()
                .clearUnusedSince()
                .clearBusyUntil()
                .build();
        var next = SharedName.newBuilder()
                .setId(SharedImages.key(name))
                .setDigest(image.getId())
                .setSharedAt(Timestamps.of(changes.at()))
                .setSharedBy(changes.actor().map(Actor::getName).orElse(""));
        var before = SharedImages.named(state, name);
        if (before.isPresent()) {
            changes.update(next.setMeta(before.get().getMeta()).build());
            SharedImages.find(state, name)
                    .ifPresent(old -> changes.update(busy(old, changes).build()));
            response.setUnchanged(before.get().getDigest().equals(image.getId()));
        } else {
            changes.create(next.build());
        }
        changes.update(image);
        return response.setImage(image).addAllWarnings(warnings(copies, name)).build();
    }

    private static List<String> warnings(Copies copies, ImageReference name) {
        var warnings = new ArrayList<String>();
        var nodes = copies.state().nodes().values();
        var platforms = copies.image().getPlatformsList();
        if (nodes.stream().noneMatch(node -> Platforms.fits(platforms, node))) {
            warnings.add("no node can run " + name.familiar() + ": it is for "
                    + String.join(", ", Platforms.names(platforms)) + ", and the nodes are "
                    + String.join(", ", Platforms.namesOf(nodes.stream())));
        }
        if (!copies.failures().isEmpty()) {
            warnings.add(
                    "not every manager has confirmed a copy of " + name.familiar() + " (" + copies.failures() + ")");
        }
        return warnings;
    }

    private static SharedImage.Builder busy(SharedImage image, ChangeSetBuilder changes) {
        return image.toBuilder().setBusyUntil(Timestamps.of(changes.at().plus(BUSY)));
    }

    private static Copies copies(ClusterState state, String digest) {
        return new Copies(
                state,
                SharedImages.withDigest(state, digest)
                        .orElseThrow(() ->
                                ControlFailure.precondition("the image was removed in the meantime: share it again")));
    }

    private void unaudited(Writer.Decision<ChangeSetBuilder> decision) {
        CurrentActor.asCluster(() -> transactions.commit("ShareImage", decision));
    }

    /** Removes the unused images, and this manager's files of them and of abandoned uploads. */
    public PruneSharedImagesResponse prune(PruneSharedImagesRequest request) {
        var response = transactions.commit("PruneSharedImages", ImageCatalog::removeUnused);
        return store.isEmpty()
                ? response
                : inStore(here -> {
                    here.prune();
                    return response;
                });
    }

    private interface StoreCall<T> {
        T run(ImageStore here) throws IOException, InterruptedException;
    }

    private <T> T inStore(StoreCall<T> call) {
        var here = store.orElseThrow(() -> ControlFailure.precondition("this manager does not store images"));
        var manager = "manager " + NodeName.of(transactions.afterwards(), here.nodeId());
        try {
            return call.run(here);
        } catch (BlobFailure e) {
            throw switch (e.reason()) {
                case DAMAGED -> ControlFailure.invalid(ImageStore.reason(e));
                case BUSY -> ControlFailure.unavailable(manager + " is busy: " + e.getMessage() + ". Try again later");
                case NO_SPACE ->
                    ControlFailure.exhausted(manager + " has " + e.getMessage()
                            + ". `muster image prune --shared` removes unused images");
            };
        } catch (IOException | UncheckedIOException e) {
            throw new ControlFailure(
                    RpcCode.INTERNAL, manager + " cannot write its shared images: " + ImageStore.reason(e));
        } catch (ReadFailedException e) {
            throw ControlFailure.unavailable(ImageStore.reason(e));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw ControlFailure.unavailable(manager + " is stopping");
        }
    }
}

package dev.muster.manager.control.image;

import dev.muster.api.Blob;
import dev.muster.api.ListSharedImagesRequest;
import dev.muster.api.ListSharedImagesResponse;
import dev.muster.api.PruneSharedImagesResponse;
import dev.muster.api.Timestamps;
import dev.muster.api.UnshareImageRequest;
import dev.muster.api.UnshareImageResponse;
import dev.muster.api.image.ImageReference;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.state.query.SharedImageList;
import java.util.HashSet;

/** Lists shared images, and removes their names and the unused ones. Any thread. */
public final class ImageCatalog {
    private final Transactions transactions;

    public ImageCatalog(Transactions transactions) {
        this.transactions = transactions;
    }

    public ListSharedImagesResponse list(ListSharedImagesRequest request) {
        return SharedImageList.of(transactions.read());
    }

    public UnshareImageResponse unshare(UnshareImageRequest request) {
        var reference = name(request.getName());
        return transactions.commit("UnshareImage", (state, changes) -> {
            var name = SharedImages.named(state, reference)
                    .orElseThrow(() -> ControlFailure.notFound("shared image", reference.familiar()));
            if (!request.getDigest().isEmpty() && !request.getDigest().equals(name.getDigest())) {
                throw ControlFailure.outOfSequence();
            }
            changes.delete(name);
            return UnshareImageResponse.newBuilder()
                    .addAllServices(SharedImageList.of(state).getEntriesList().stream()
                            .filter(entry -> entry.getImage().getId().equals(name.getDigest()))
                            .flatMap(entry -> entry.getServicesList().stream())
                            .toList())
                    .build();
        });
    }

    /** Refuses if a manager would take the last copy of an image with it. Without a quorum, it may always leave. */
    public void checkLeave(String nodeId) {
        if (SharedImages.all(transactions.afterwards()).isEmpty()) {
            return;
        }
        ClusterState state;
        try {
            state = transactions.read();
        } catch (ControlFailure _) {
            return;
        }
        var _ = Copies.requireOthers(state, nodeId);
    }

    static PruneSharedImagesResponse removeUnused(ClusterState state, ChangeSetBuilder changes) {
        var response = PruneSharedImagesResponse.newBuilder();
        var used = SharedImages.referrers(state).keySet();
        var freed = new HashSet<Blob>();
        var kept = new HashSet<Blob>();
        for (var image : SharedImages.all(state)) {
            if (used.contains(image.getId())) {
                kept.addAll(image.getBlobsList());
            } else if (Timestamps.instant(image.getBusyUntil()).isAfter(changes.at())) {
                kept.addAll(image.getBlobsList());
                response.setBusy(response.getBusy() + 1);
            } else {
                freed.addAll(image.getBlobsList());
                response.addDigests(image.getId());
                changes.delete(image);
            }
        }
        freed.removeAll(kept);
        return response.setBytes(freed.stream().mapToLong(Blob::getSize).sum()).build();
    }

    static ImageReference name(String text) {
        try {
            var name = ImageReference.parse(text);
            if (name.digest().isPresent() || name.isId()) {
                throw ControlFailure.invalid(
                        "a shared image needs a name without a digest, such as app:1, not " + text);
            }
            return name;
        } catch (IllegalArgumentException e) {
            throw ControlFailure.invalid(String.valueOf(e.getMessage()));
        }
    }
}

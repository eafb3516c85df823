package dev.muster.worker;

import dev.muster.api.NodeItem;
import dev.muster.api.PruneNodeResponse;
import dev.muster.api.StandaloneContainer;
import dev.muster.api.Timestamps;
import dev.muster.api.node.NodeItems;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.worker.container.ContainerFailure;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.TaskContainer;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.local.UserImage;
import dev.muster.worker.image.local.UserImages;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.volume.NodeVolumes;
import dev.muster.worker.volume.VolumeFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Removes those items of a plan that are still unused and unchanged. One use, on one thread. */
final class CleanUp {
    private static final String GONE = "it no longer exists";
    private static final String USED = "it is in use now";

    private final Containers containers;
    private final UserImages images;
    private final NodeVolumes volumes;
    private final PruneNodeResponse.Builder result = PruneNodeResponse.newBuilder();

    CleanUp(Containers containers, UserImages images, NodeVolumes volumes) {
        this.containers = containers;
        this.images = images;
        this.volumes = volumes;
    }

    /** Not a container with {@code --rm}: its removal would take volumes with it that no plan has listed. */
    static boolean mayRemove(TaskContainer container) {
        return container
                .standalone()
                .filter(own -> own.getPhase() == StandaloneContainer.Phase.RESTING
                        && !own.getSpec().getAutoRemove())
                .isPresent();
    }

    /** Containers go first, because that releases their images and volumes. */
    PruneNodeResponse remove(List<NodeItem> items) {
        items.stream().filter(item -> item.getKind() == NodeItem.Kind.CONTAINER).forEach(this::removeContainer);
        removeImages(items.stream()
                .filter(item -> item.getKind() == NodeItem.Kind.IMAGE)
                .toList());
        items.stream().filter(NodeItems::isVolume).forEach(this::removeVolume);
        return result.build();
    }

    private void removeContainer(NodeItem item) {
        try {
            var found = containers.exact(item.getId()).filter(one -> one.id().equals(item.getId()));
            if (found.isEmpty() || !mayRemove(found.get())) {
                result.addSkipped(NodeItems.skipped(item, found.isEmpty() ? GONE : USED));
                return;
            }
            long bytes = containers.node().runtime().size(item.getId()).writtenBytes();
            containers.standalone(found.get()).orElseThrow().remove(false, false);
            result.addRemoved(item).setBytes(result.getBytes() + bytes);
        } catch (ContainerFailure _) {
            result.addSkipped(NodeItems.skipped(item, "it was started or removed just now"));
        } catch (RuntimeFailure | VolumeFailure e) {
            failed(item, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RpcFailure(
                    RpcCode.UNAVAILABLE, "the node's daemon is stopping: some items may not have been removed");
        }
    }

    /** All at once, so that shared layers count once. An image that has got another name is wanted by somebody. */
    private void removeImages(List<NodeItem> items) {
        if (items.isEmpty()) {
            return;
        }
        Map<String, List<String>> planned = new HashMap<>();
        items.forEach(item -> planned.put(item.getId(), item.getTagsList()));
        try {
            Map<String, UserImage> before = new HashMap<>();
            images.list().forEach(image -> before.put(image.digest(), image));
            var pruned = images.prune(image -> image.tags().equals(planned.get(image.digest())));
            var events = containers.node().events();
            pruned.removed().untagged().forEach(name -> events.image("untag", name, name));
            pruned.removed().deleted().forEach(id -> events.image("delete", id, id));
            result.setBytes(result.getBytes() + pruned.bytes());
            for (NodeItem item : items) {
                UserImage image = before.get(item.getId());
                if (pruned.removed().deleted().contains(item.getId())) {
                    result.addRemoved(item);
                } else if (image == null) {
                    result.addSkipped(NodeItems.skipped(item, GONE));
                } else {
                    boolean same = image.tags().equals(item.getTagsList());
                    result.addSkipped(NodeItems.skipped(item, same ? USED : "its names have changed"));
                }
            }
        } catch (RuntimeFailure | ImageFailure e) {
            items.forEach(item -> failed(item, e));
        }
    }

    private void removeVolume(NodeItem item) {
        try {
            var volume = volumes.inspect(item.getId());
            if (volume.isEmpty()) {
                result.addSkipped(NodeItems.skipped(item, GONE));
            } else if (!Timestamps.of(volume.get().createdAt()).equals(item.getCreatedAt())) {
                result.addSkipped(NodeItems.skipped(item, "it is a new volume with the same name"));
            } else if (volume.get().ofPlugin()) {
                result.addSkipped(
                        NodeItems.skipped(item, "other nodes may use the data of its plugin: use `volume rm`"));
            } else {
                long bytes = Math.max(0, NodeVolumes.size(volume.get()));
                volumes.remove(item.getId(), true);
                result.addRemoved(item).setBytes(result.getBytes() + bytes);
            }
        } catch (VolumeFailure e) {
            if (e.kind() == VolumeFailure.Kind.IN_USE) {
                result.addSkipped(NodeItems.skipped(item, USED));
            } else {
                failed(item, e);
            }
        }
    }

    private void failed(NodeItem item, RuntimeException failure) {
        result.addSkipped(NodeItems.skipped(item, "its removal failed, and may be incomplete: " + failure.getMessage())
                .setFailed(true));
    }
}

package dev.muster.manager.control.image;

import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.Reachability;
import dev.muster.api.SharedImage;
import dev.muster.api.image.ImageReference;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.SharedImages;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Counts the copies of an image on the managers that vote and are not being demoted. Pure. */
public record Copies(ClusterState state, SharedImage image) {
    /**
     * Refuses to let a manager go that has the last copy of an image in use. A manager that is down must stay
     * replaceable, so only names hold it back: they can be removed, and revisions cannot.
     *
     * @return the images whose other copies make it safe
     */
    public static List<SharedImage> requireOthers(ClusterState state, String nodeId) {
        var held = SharedImages.all(state).stream()
                .filter(image -> image.getHoldersList().contains(nodeId))
                .toList();
        if (held.isEmpty()) {
            return held;
        }
        boolean up = SharedImages.isUp(state, nodeId);
        var referrers = SharedImages.referrers(state);
        for (var image : held) {
            var user = referrers.get(image.getId());
            var copies = new Copies(state, image);
            var others =
                    copies.managers().stream().filter(id -> !id.equals(nodeId)).toList();
            if (user == null
                    || others.isEmpty()
                    || others.stream()
                            .anyMatch(id ->
                                    image.getHoldersList().contains(id) && (!up || SharedImages.isUp(state, id)))) {
                continue;
            }
            var last = NodeName.of(state, nodeId) + " has the last copy of ";
            var wait = " (" + copies.reasons(others) + "): "
                    + (up ? "wait until another manager has one" : "start it, share the image again");
            var revision = state.revisions().get(user.id());
            if (revision == null) {
                var name = ImageReference.familiar(user.id());
                throw ControlFailure.precondition(
                        last + "the shared image " + name + wait + ", or run `muster image unshare " + name + "`");
            }
            if (up) {
                throw ControlFailure.precondition(last + "a shared image of service " + revision.getServiceName() + wait
                        + ", or remove the service");
            }
        }
        return held;
    }

    List<String> managers() {
        return state.managers().values().stream()
                .filter(node -> node.getSpec().getRole() == NodeRole.ROLE_MANAGER)
                .filter(node -> node.getManagerStatus().getReachability() != Reachability.REACHABILITY_UNKNOWN
                        || image.getHoldersList().contains(node.getId()))
                .map(Node::getId)
                .toList();
    }

    /** Whether a majority has confirmed its copy since the last share. */
    boolean enough() {
        return isMajority(this::confirmed);
    }

    /** Whether the managers that are still copying can make a majority. */
    boolean possible() {
        return isMajority(id -> confirmed(id) || copying(id));
    }

    /** Why the managers without a copy have none. */
    String reasons() {
        return reasons(managers().stream().filter(id -> !confirmed(id)).toList());
    }

    /** The same for those that will not have one soon. */
    String failures() {
        return reasons(
                managers().stream().filter(id -> !confirmed(id) && !copying(id)).toList());
    }

    private String reasons(List<String> ids) {
        return ids.stream()
                .map(id -> NodeName.of(state, id) + ": " + reason(id))
                .collect(Collectors.joining("; "));
    }

    private String reason(String id) {
        if (!SharedImages.isUp(state, id)) {
            return "unreachable";
        }
        return copying(id) ? "still copying" : image.getCopyFailuresOrThrow(id);
    }

    private boolean isMajority(Predicate<String> counts) {
        var managers = managers();
        return managers.stream().filter(counts).count() > managers.size() / 2;
    }

    private boolean confirmed(String id) {
        return image.getHoldersList().contains(id) && !image.getAwaitedList().contains(id);
    }

    private boolean copying(String id) {
        return SharedImages.isUp(state, id) && (image.getAwaitedList().contains(id) || !image.containsCopyFailures(id));
    }
}

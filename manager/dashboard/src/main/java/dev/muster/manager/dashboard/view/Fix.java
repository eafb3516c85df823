package dev.muster.manager.dashboard.view;

import dev.muster.api.Names;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.StorageOperation;
import dev.muster.api.Volume;
import dev.muster.api.image.ImageReference;
import dev.muster.api.service.JobRuns;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.monitoring.health.Cause;
import dev.muster.manager.monitoring.health.NodeHealth;
import dev.muster.manager.monitoring.health.SlotHealth;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.storage.Operations;
import dev.muster.rpc.UserRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A button that fixes a problem, or leads to its explanation. Pure.
 *
 * @param dialog the id of the dialog or form of the page at {@code address} that it opens or sends; empty if it is a
 *     link to that page
 * @param role the least role that may use it
 */
public record Fix(String label, String address, String dialog, UserRole role) {
    public static final Fix ADD_NODE = new Fix("Add a node…", "/nodes", "add-node", UserRole.ADMIN);
    public static final Fix SET_TARGET = setting("Set a backup target…", "backups");

    static Fix link(String label, String address) {
        return new Fix(label, address, "", UserRole.VIEWER);
    }

    /** A section of the cluster's settings. */
    public static Fix setting(String label, String section) {
        return new Fix(label, "/settings#" + section, "", UserRole.ADMIN);
    }

    /** A section of a service's settings. */
    static Fix change(String service, String label, String section) {
        return new Fix(label, "/services/" + service + "/settings#" + section, "", UserRole.OPERATOR);
    }

    static Fix logs(String service) {
        return link("Logs", "/services/" + service + "/logs");
    }

    /** The changes that address a cause, and a restart if the slot gets no further task by itself. */
    public static List<Fix> of(ClusterState state, Service service, Optional<SlotHealth> failing, Cause cause) {
        String name = Names.of(service);
        List<Fix> fixes = new ArrayList<>(of(state, service, name, cause));
        if (cause.is(Code.PRE_START_FAILED)
                || failing.filter(slot -> slot.isGivenUp(state, service)).isPresent()) {
            fixes.addFirst(
                    JobRuns.isScheduled(service)
                            ? run(name)
                            : new Fix("Restart…", "/services/" + name, "restart", UserRole.RESPONDER));
        }
        return fixes;
    }

    static Fix labelNode(String page) {
        return new Fix("Label a node…", page, "label-node", UserRole.ADMIN);
    }

    static Fix run(String job) {
        return new Fix("Run now…", "/services/" + job, "run", UserRole.RESPONDER);
    }

    static Fix image(String service) {
        return new Fix("Change the image…", "/services/" + service + "/settings#image", "", UserRole.DEPLOYER);
    }

    /** The most likely one is first. */
    private static List<Fix> of(ClusterState state, Service service, String name, Cause cause) {
        var subject = cause.stored().subject();
        var placement = change(name, "Change the placement…", "placement");
        var ports = change(name, "Change the ports…", "ports");
        return switch (cause.stored().code()) {
            case UNHEALTHY -> List.of(change(name, "Change the health check…", "health"));
            case OUT_OF_MEMORY -> List.of(change(name, "Raise the limit…", "resources"));
            case RESOURCES, RESOURCES_NO_LONGER_FREE -> List.of(change(name, "Reserve less…", "resources"), ADD_NODE);
            case IMAGE_REFUSED, LOGIN_REFUSED, PULL_LIMIT -> List.of(login(state, subject), image(name));
            case IMAGE_NOT_FOUND, IMAGE_FAILED, REGISTRY_FAILED, WRONG_PLATFORM -> List.of(image(name));
            case COMMAND_NOT_FOUND, COMMAND_NOT_EXECUTABLE -> List.of(change(name, "Change the command…", "image"));
            case MOUNT_FAILED -> List.of(change(name, "Change the mounts…", "mounts"));
            case SECOND_WRITER -> List.of(change(name, "Change the mounts…", "mounts"), placement);
            case PORT_CLOSED ->
                state.routes().ofService(service.getId()).isEmpty()
                        ? List.of(ports)
                        : List.of(change(name, "Change the route…", "routes"), ports);
            case PORT_IN_USE -> List.of(ports);
            case NO_INGRESS -> List.of(ports, link("See the networks", "/networks"));
            case NETWORK_FAILED, NO_ADDRESS -> List.of(link("See the networks", "/networks"));
            case CONSTRAINTS ->
                MissingLabel.of(state, service).isEmpty()
                        ? List.of(placement, ADD_NODE)
                        : List.of(labelNode("/services/" + name), placement);
            case MAX_REPLICAS -> List.of(placement, ADD_NODE);
            case NODES_UNSUITABLE, CONSTRAINTS_NO_LONGER_MET -> List.of(placement);
            case NO_NODE_AVAILABLE, NODE_DOWN, NODE_CHECK_FAILED, DISK_FULL -> List.of(link("See the nodes", "/nodes"));
            case PRE_START_FAILED -> List.of(change(name, "Change the hook…", "release"));
            case WAITS_FOR_SERVICE, SERVICE_FAILED, SERVICE_UNAVAILABLE ->
                state.serviceNamed(subject).isEmpty()
                        ? List.of()
                        : List.of(link("See what it waits for", "/services/" + subject));
            case VOLUME_HELD, VOLUME_ELSEWHERE, WRONG_DATA ->
                subject.isEmpty() || subject.startsWith("/") ? List.of() : volume(state, subject, cause);
            default -> List.of();
        };
    }

    private static Fix login(ClusterState state, String image) {
        var registry = ImageReference.registryOf(image);
        return state.logins().containsKey(registry)
                ? new Fix("See the login", "/registries", "", UserRole.OPERATOR)
                : new Fix("Add a login…", "/registries?registry=" + Query.encoded(registry), "", UserRole.OPERATOR);
    }

    private static List<Fix> volume(ClusterState state, String name, Cause cause) {
        var page = "/volumes/" + Query.encoded(name);
        var volume = state.volumes().get(name);
        // Wrong data is a problem of its own, which has the buttons.
        boolean onOtherNode = cause.is(Code.VOLUME_ELSEWHERE);
        if (volume != null
                && (isChanging(state, volume)
                        || (onOtherNode && VolumeAdvice.of(state, volume).isPresent()))) {
            return recovery(state, volume);
        }
        boolean movable = state.nodesWithVolume(name).stream()
                        .flatMap(id -> state.node(id).stream())
                        .map(NodeHealth::isConnected)
                        .toList()
                        .equals(List.of(true))
                && state.nodes().size() > 1;
        return List.of(
                onOtherNode && movable
                        ? onVolume("Move the volume…", name, name, "move")
                        : link("See the volume", page));
    }

    /** The ways out for a volume that its tasks cannot use, unless one has been chosen. */
    static List<Fix> recovery(ClusterState state, Volume volume) {
        return isChanging(state, volume)
                ? List.of(link("See the progress", "/volumes/" + Query.encoded(volume.getName())))
                : VolumeWay.all(state, volume).stream()
                        .map(VolumeWay::fix)
                        .distinct()
                        .toList();
    }

    private static boolean isChanging(ClusterState state, Volume volume) {
        var types = List.of(
                StorageOperation.Type.PROMOTE,
                StorageOperation.Type.RESTORE,
                StorageOperation.Type.MOVE,
                StorageOperation.Type.ADOPT);
        return VolumeAdvice.interrupted(state, volume).isEmpty()
                && state.operations().values().stream()
                        .anyMatch(one -> !StorageOperations.ended(one)
                                && types.contains(one.getType())
                                && Operations.volumeIds(one).anyMatch(volume.getId()::equals));
    }

    public static Fix onVolume(String label, Volume volume, String dialog) {
        return onVolume(label, volume.getName(), volume.getId(), dialog);
    }

    /** Volumes of one name on several nodes share a page. Their dialogs end as their ids do. */
    private static Fix onVolume(String label, String name, String id, String dialog) {
        return new Fix(
                label, "/volumes/" + Query.encoded(name), dialog + id.substring(name.length()), UserRole.OPERATOR);
    }
}

package dev.muster.manager.dashboard.view;

import dev.muster.api.Availability;
import dev.muster.api.ImageReference;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.manager.monitoring.health.Cause;
import dev.muster.manager.monitoring.health.NodeHealth;
import dev.muster.manager.monitoring.health.SlotHealth;
import dev.muster.manager.service.placement.NewestCopy;
import dev.muster.manager.state.ClusterState;
import dev.muster.rpc.UserRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A button that mends a problem, or leads to its explanation. Pure.
 *
 * @param dialog the dialog of the page at {@code address} that it opens; empty if it is a link to that page
 * @param role the least role that is offered it
 */
public record Fix(String label, String address, String dialog, UserRole role) {

    /** The most likely one is first. */
    private static List<Fix> of(ClusterState state, Service service, Cause cause) {
        var name = service.getSpec().getAnnotations().getName();
        var subject = cause.stored().subject();
        Fix image = new Fix("Change the image…", "/services/" + name + "/change#image", "", UserRole.DEPLOYER);
        Fix placement = change(name, "Change the placement…", "placement");
        Fix ports = change(name, "Change the ports…", "ports");
        return switch (cause.stored().code()) {
            case UNHEALTHY -> List.of(change(name, "Change the health check…", "health"));
            case OUT_OF_MEMORY -> List.of(change(name, "Raise the limit…", "resources"));
            case RESOURCES, RESOURCES_NO_LONGER_FREE -> List.of(change(name, "Reserve less…", "resources"));
            case IMAGE_REFUSED, LOGIN_REFUSED, PULL_LIMIT -> List.of(login(state, subject), image);
            case IMAGE_NOT_FOUND, IMAGE_FAILED, REGISTRY_FAILED, WRONG_PLATFORM -> List.of(image);
            case COMMAND_NOT_FOUND, COMMAND_NOT_EXECUTABLE -> List.of(change(name, "Change the command…", "image"));
            case MOUNT_FAILED -> List.of(change(name, "Change the mounts…", "mounts"));
            case PORT_CLOSED ->
                state.routes().ofService(service.getId()).isEmpty()
                        ? List.of(ports)
                        : List.of(change(name, "Change the route…", "labels"), ports);
            case PORT_IN_USE, NO_INGRESS -> List.of(ports);
            case NETWORK_FAILED, NO_ADDRESS -> List.of(new Fix("Networks", "/networks", "", UserRole.VIEWER));
            case CONSTRAINTS ->
                MissingLabel.of(state, service).isEmpty()
                        ? List.of(placement)
                        : List.of(
                                new Fix("Label a node…", "/services/" + name, "label-node", UserRole.ADMIN), placement);
            case MAX_REPLICAS, NODES_UNSUITABLE, CONSTRAINTS_NO_LONGER_MET -> List.of(placement);
            case WAITS_FOR_SERVICE, SERVICE_FAILED, SERVICE_UNAVAILABLE ->
                subject.isEmpty()
                        ? List.of()
                        : List.of(new Fix(
                                "See what it waits for", "/services/" + Query.encoded(subject), "", UserRole.VIEWER));
            case VOLUME_HELD, VOLUME_ELSEWHERE ->
                subject.isEmpty() ? List.of() : List.of(volume(state, subject, cause.is(Code.VOLUME_HELD)));
            default -> List.of();
        };
    }

    private static Fix login(ClusterState state, String image) {
        var registry = ImageReference.registryOf(image);
        return state.logins().containsKey(registry)
                ? new Fix("See the login", "/registries", "", UserRole.OPERATOR)
                : new Fix("Add a login…", "/registries?registry=" + Query.encoded(registry), "", UserRole.OPERATOR);
    }

    private static Fix volume(ClusterState state, String name, boolean held) {
        String page = "/volumes/" + Query.encoded(name);
        var copies = Optional.ofNullable(state.volumes().get(name))
                .map(volume -> NewestCopy.of(state, volume))
                .filter(lost ->
                        !held && lost.advice().isPresent() && lost.rejoined().isEmpty());
        if (copies.filter(NewestCopy::isUsableStandby).isPresent()) {
            return new Fix("Promote the copy…", page, "promote", UserRole.OPERATOR);
        }
        if (copies.flatMap(NewestCopy::backup).isPresent()) {
            return new Fix("Restore…", page, "restore", UserRole.OPERATOR);
        }
        boolean movable = !held
                && copies.isEmpty()
                && state.nodesWithVolume(name).stream()
                        .flatMap(id -> state.node(id).stream())
                        .anyMatch(NodeHealth::isConnected);
        return movable
                ? new Fix("Move the volume…", page, "move", UserRole.OPERATOR)
                : new Fix("See the volume", page, "", UserRole.VIEWER);
    }

    /** For a node that is down. A manager cannot be removed before it is demoted. */
    static List<Fix> of(Node node) {
        String page = "/nodes/" + node.getId();
        if (node.getStatus().getState() != NodeState.NODE_DOWN) {
            return List.of();
        }
        var last = node.hasManagerStatus()
                ? new Fix("Demote…", page, "role", UserRole.ADMIN)
                : new Fix("Remove…", page, "remove", UserRole.ADMIN);
        return node.getSpec().getAvailability() == Availability.AVAILABILITY_DRAIN
                ? List.of(last)
                : List.of(new Fix("Drain…", page, "drain", UserRole.ADMIN), last);
    }

    /** The changes that address a cause, and a restart if the slot gets no further task by itself. */
    public static List<Fix> of(ClusterState state, Service service, Optional<SlotHealth> failing, Cause cause) {
        String name = service.getSpec().getAnnotations().getName();
        List<Fix> fixes = new ArrayList<>(of(state, service, cause));
        if (failing.filter(slot -> slot.isGivenUp(state, service)).isPresent()) {
            fixes.addFirst(new Fix("Restart…", "/services/" + name, "restart", UserRole.RESPONDER));
        }
        return fixes;
    }

    static Fix rollBack(String service) {
        return new Fix("Roll back…", "/services/" + service, "back", UserRole.RESPONDER);
    }

    static Fix logs(String service) {
        return new Fix("Logs", "/logs?service=" + service, "", UserRole.VIEWER);
    }

    private static Fix change(String service, String label, String section) {
        return new Fix(label, "/services/" + service + "/change#" + section, "", UserRole.OPERATOR);
    }
}

package dev.muster.manager.dashboard.view;

import dev.muster.api.Service;
import dev.muster.manager.state.ClusterState;
import dev.muster.rpc.UserRole;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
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
    private static List<Fix> of(String service, Cause cause) {
        Fix image = new Fix("Change the image…", "/services/" + service + "/change#image", "", UserRole.DEPLOYER);
        Fix placement = change(service, "Change the placement…", "placement");
        return switch (cause.kind()) {
            case HEALTH -> List.of(change(service, "Change the health check…", "health"));
            case MEMORY -> List.of(change(service, "Raise the limit…", "resources"));
            case RESERVATION -> List.of(change(service, "Reserve less…", "resources"));
            case LOGIN ->
                List.of(
                        new Fix(
                                "Add a login…",
                                "/registries?registry=" + encoded(registry(cause)),
                                "",
                                UserRole.OPERATOR),
                        image);
            case IMAGE -> List.of(image);
            case COMMAND -> List.of(change(service, "Change the command…", "image"));
            case MOUNT -> List.of(change(service, "Change the mounts…", "mounts"));
            case PORT -> List.of(change(service, "Change the ports…", "ports"));
            case NETWORK -> List.of(new Fix("Networks", "/networks", "", UserRole.VIEWER));
            case LABEL ->
                List.of(new Fix("Label a node…", "/services/" + service, "label-node", UserRole.ADMIN), placement);
            case PLACEMENT -> List.of(placement);
            case DEPENDENCY ->
                cause.subject().isEmpty()
                        ? List.of()
                        : List.of(new Fix(
                                "See what it waits for", "/services/" + encoded(cause.subject()), "", UserRole.VIEWER));
            case VOLUME -> List.of(volume(cause));
            case EXIT, ELSEWHERE, UNKNOWN -> List.of();
        };
    }

    /** The scheduler's explanation names the best copy of a lost volume. */
    private static Fix volume(Cause cause) {
        String page = "/volumes/" + encoded(cause.subject());
        if (cause.text().contains("muster volume promote")) {
            return new Fix("Promote the copy…", page, "promote", UserRole.OPERATOR);
        }
        if (cause.text().contains("muster volume restore")) {
            return new Fix("Restore…", page, "restore", UserRole.OPERATOR);
        }
        return cause.text().matches(".*(is held for|which is (down|removed|not connected)).*")
                ? new Fix("See the volume", page, "", UserRole.VIEWER)
                : new Fix("Move the volume…", page, "move", UserRole.OPERATOR);
    }

    /** The changes that address a cause, and a restart if the slot gets no further task by itself. */
    static List<Fix> of(ClusterState state, Service service, Optional<SlotHealth> failing, Cause cause) {
        String name = service.getSpec().getAnnotations().getName();
        List<Fix> fixes = new ArrayList<>(of(name, cause));
        if (failing.filter(slot -> slot.isGivenUp(state, service)).isPresent()) {
            fixes.addFirst(new Fix("Restart…", "/services/" + name, "restart", UserRole.RESPONDER));
        }
        if (cause.text().startsWith("nothing listens")
                && !state.routes().ofService(service.getId()).isEmpty()) {
            fixes.addFirst(change(name, "Change the route…", "labels"));
        }
        if (cause.kind() == Cause.Kind.LOGIN && state.logins().containsKey(registry(cause))) {
            fixes.replaceAll(fix -> fix.address().startsWith("/registries")
                    ? new Fix("See the login", "/registries", "", fix.role())
                    : fix);
        }
        return fixes;
    }

    static Fix rollBack(String service) {
        return new Fix("Roll back…", "/services/" + service, "back", UserRole.RESPONDER);
    }

    static Fix logs(String service) {
        return new Fix("Logs", "/logs?service=" + service, "", UserRole.VIEWER);
    }

    /** Errors name the host that was asked, which for Docker Hub is not the one in the names of images. */
    private static String registry(Cause cause) {
        return cause.subject().equals("registry-1.docker.io") ? "docker.io" : cause.subject();
    }

    private static Fix change(String service, String label, String section) {
        return new Fix(label, "/services/" + service + "/change#" + section, "", UserRole.OPERATOR);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}

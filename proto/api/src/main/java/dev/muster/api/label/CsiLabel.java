package dev.muster.api.label;

import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskSpec;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The label that makes a service a CSI driver. Pure.
 *
 * @param socket where the driver listens in its container
 * @param controller whether it creates, attaches and deletes volumes
 */
public record CsiLabel(String name, Path socket, boolean controller) {
    public static final String KEY = "muster.csi";

    public static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{0,62}");
    private static final Pattern SOCKET = Pattern.compile("(/\\w[\\w.-]{0,39}){2,8}");

    /** Empty if the text is invalid. */
    public static Optional<CsiLabel> parse(String text) {
        var fields = new HashMap<String, String>();
        for (var part : text.split(",", -1)) {
            var pair = part.strip().split("=", 2);
            if (pair.length < 2 || !Set.of("name", "socket", "controller").contains(pair[0])) {
                return Optional.empty();
            }
            fields.put(pair[0], pair[1]);
        }
        var name = fields.getOrDefault("name", "");
        var socket = fields.getOrDefault("socket", "/csi/csi.sock");
        var controller = fields.getOrDefault("controller", "false");
        return NAME.matcher(name).matches() && SOCKET.matcher(socket).matches() && controller.matches("true|false")
                ? Optional.of(new CsiLabel(name, Path.of(socket), Boolean.parseBoolean(controller)))
                : Optional.empty();
    }

    /** The label's text, if it makes a driver. A driver gets secrets and mounts, so it must be privileged anyway. */
    public static Optional<String> of(Map<String, String> serviceLabels, TaskSpec task) {
        return Optional.ofNullable(serviceLabels.get(KEY))
                .filter(text ->
                        task.getContainer().getPrivileged() && parse(text).isPresent());
    }

    public static boolean isDriver(ServiceSpec spec) {
        return of(spec.getAnnotations().getLabelsMap(), spec.getTask()).isPresent();
    }

    public static Optional<String> problem(ServiceSpec spec) {
        return spec.getAnnotations().containsLabels(KEY) && !isDriver(spec)
                ? Optional.of("the label " + KEY + " needs a privileged service, and the form"
                        + " name=NAME[,socket=/DIRECTORY/FILE][,controller=true]")
                : Optional.empty();
    }
}

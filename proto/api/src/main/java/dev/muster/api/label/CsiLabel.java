package dev.muster.api.label;

import static dev.muster.api.label.LabelPlace.SERVICE;

import dev.muster.api.TaskSpec;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The label that makes a service a CSI driver. Pure.
 *
 * @param socket where the driver listens in its container
 * @param controller whether it creates, attaches and deletes volumes
 */
public record CsiLabel(String name, Path socket, boolean controller) {
    public static final ValueType<String> DRIVER_NAME =
            ValueType.text("up to 63 letters, digits and _ . -", "[a-zA-Z0-9][a-zA-Z0-9_.-]{0,62}");

    // Stored labels may repeat an option.
    private static final Option<String> NAME =
            new Option<>("name", "Driver name", DRIVER_NAME, "", "The driver's name (required)").repeatable();
    private static final Option<String> SOCKET = new Option<>(
                    "socket",
                    "Socket",
                    ValueType.text("/DIRECTORY/FILE", "(/\\w[\\w.-]{0,39}){2,8}"),
                    "/csi/csi.sock",
                    "Where the driver listens")
            .repeatable();
    private static final Option<Boolean> CONTROLLER = new Option<>(
                    "controller", "Controller", ValueType.BOOLEAN, "false", "It creates, attaches and deletes volumes")
            .repeatable();

    /** A driver gets secrets and mounts, so it must be privileged anyway. */
    public static final Label<CsiLabel> LABEL = new Label<>(
                    "muster.csi",
                    SERVICE,
                    ValueType.options(
                            options -> new CsiLabel(
                                    options.get(NAME), Path.of(options.get(SOCKET)), options.get(CONTROLLER)),
                            NAME,
                            SOCKET,
                            CONTROLLER),
                    "Make a privileged service a CSI driver",
                    "name=san,controller=true")
            .titled(LabelTopic.OTHER, "CSI driver", "Off", "On")
            .unless((_, service) -> service.getTask().getContainer().getPrivileged()
                    ? Optional.empty()
                    : Optional.of("a driver must be a privileged service"));

    /** Empty if the text is invalid. */
    public static Optional<CsiLabel> parse(String text) {
        return LABEL.of(Map.of(LABEL.key(), text));
    }

    /** The label's text, if it makes a driver. */
    public static Optional<String> of(Map<String, String> serviceLabels, TaskSpec task) {
        return Optional.ofNullable(serviceLabels.get(LABEL.key()))
                .filter(text ->
                        task.getContainer().getPrivileged() && parse(text).isPresent());
    }
}

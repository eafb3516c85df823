package dev.muster.manager.service.placement;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.muster.api.ContainerSpec;
import dev.muster.api.Hook;
import dev.muster.api.Mount;
import dev.muster.api.Network;
import dev.muster.api.Privileges;
import dev.muster.api.TaskSpec;
import dev.muster.api.container.MountRules;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.service.Hooks;
import dev.muster.manager.state.ClusterState;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether the image of a task could reach its host. Only settings that are listed here as harmless count as such, so a
 * new field reaches the host until somebody has judged it. Pure.
 */
public final class HostReach {
    /** The fields that give a container nothing of its host, whatever their values, by the name of their message. */
    static final Map<String, Set<String>> HARMLESS = Map.of(
            "TaskSpec",
            words("restart placement log_driver force_update"),
            "ContainerSpec",
            words("image labels command args hostname env dir user groups init stop_signal tty open_stdin read_only"
                    + " stop_grace_period healthcheck hosts dns secrets configs isolation capability_drop ulimits"
                    + " oom_score_adj pull image_id"),
            "Privileges",
            words("no_new_privileges"));

    /** The fields that are judged by their values. */
    static final Map<String, Set<String>> BY_VALUE = Map.of(
            "TaskSpec", words("container resources networks"),
            "ContainerSpec", words("privileges mounts sysctls hooks"),
            "Privileges", Set.of());

    /** The fields that are known to reach the host, with the words for users. */
    static final Map<String, String> REACHING = Map.of(
            "capability_add",
            "has added capabilities",
            "privileged",
            "is privileged",
            "devices",
            "uses devices of its host",
            "device_requests",
            "uses devices of its host",
            "credential_spec",
            "has a credential spec",
            "seccomp",
            "does not have the default seccomp profile",
            "seccomp_profile",
            "does not have the default seccomp profile",
            "apparmor_disabled",
            "runs without AppArmor",
            "selinux",
            "has its own SELinux settings");

    /** These belong to the container's own network and IPC namespaces. */
    private static final String OWN_SYSCTLS = "(net|fs[.]mqueue)[.].*|kernel[.](msg|shm|sem).*";

    private HostReach() {}

    private static Set<String> words(String text) {
        return Set.of(text.split(" ", -1));
    }

    /** How the task's own settings reach the host, to follow "it" in a sentence; empty if they do not. */
    public static Optional<String> of(TaskSpec task) {
        ContainerSpec container = task.getContainer();
        Privileges privileges = container.getPrivileges();
        return Stream.of(
                        Stream.of(task, container, privileges).flatMap(HostReach::byFields),
                        container.getMountsList().stream().flatMap(mount -> of(mount).stream()),
                        task.getNetworksList().stream()
                                .flatMap(network -> PredefinedNetwork.of(network.getTarget()).stream())
                                .filter(network -> network == PredefinedNetwork.HOST)
                                .map(_ -> "is in the network of its host"),
                        Hooks.all(container.getHooks())
                                .filter(Hook::getPrivileged)
                                .map(_ -> "has a privileged hook"),
                        container.getSysctlsMap().keySet().stream()
                                .filter(name -> !name.matches(OWN_SYSCTLS))
                                .map(name -> "sets the sysctl " + name),
                        task.getResources().getReservations().getGenericList().stream()
                                .map(resource -> "reserves " + resource.getKind() + ", which may be a device"))
                .flatMap(reasons -> reasons)
                .findFirst();
    }

    private static Stream<String> byFields(Message message) {
        String type = message.getDescriptorForType().getName();
        return message.getAllFields().keySet().stream()
                .map(FieldDescriptor::getName)
                .filter(field -> !HARMLESS.getOrDefault(type, Set.of()).contains(field))
                .filter(field -> !BY_VALUE.getOrDefault(type, Set.of()).contains(field))
                .map(field -> REACHING.getOrDefault(field, "has the setting " + field));
    }

    private static Optional<String> of(Mount mount) {
        return switch (mount.getType()) {
            case TMPFS, IMAGE -> Optional.empty();
            case VOLUME ->
                isPlain(mount)
                        ? Optional.empty()
                        : Optional.of("mounts the volume " + mount.getSource() + ", which specifies a device or a"
                                + " driver");
            case CLUSTER -> Optional.of("mounts the cluster volume " + mount.getSource());
            case BIND, NPIPE, UNRECOGNIZED -> Optional.of("mounts " + mount.getSource() + " of its host");
        };
    }

    private static boolean isPlain(Mount volume) {
        var driver = volume.getVolume().getDriver();
        return MountRules.isOnNodeDisk(driver.getName(), driver.getOptionsMap());
    }

    /**
     * The same for a volume that the task only names. A volume keeps the options with which a node first made it, and
     * those may come from any revision of any service.
     */
    public static Optional<String> throughVolumes(ClusterState state, TaskSpec task) {
        Set<String> named = volumes(task).map(Mount::getSource).collect(Collectors.toSet());
        return named.isEmpty()
                ? Optional.empty()
                : state.revisions().values().stream()
                        .flatMap(revision -> volumes(revision.getTask())
                                .filter(mount -> named.contains(mount.getSource()) && !isPlain(mount))
                                .map(mount -> "mounts the volume " + mount.getSource() + ", for which service "
                                        + revision.getServiceName() + " has specified a device or a driver"))
                        .findFirst();
    }

    /** The same for a network of the cluster in which the task is directly on the wire of its host. */
    public static Optional<String> throughNetworks(ClusterState state, TaskSpec task) {
        return task.getNetworksList().stream()
                .flatMap(config -> state.network(config.getTarget()).stream())
                .map(Network::getSpec)
                .filter(NetworkDriver.MACVLAN::drives)
                .findFirst()
                .map(spec ->
                        "is in the macvlan network " + spec.getAnnotations().getName());
    }

    public static Stream<Mount> volumes(TaskSpec task) {
        return task.getContainer().getMountsList().stream()
                .filter(mount -> mount.getType() == Mount.Type.VOLUME
                        && !mount.getSource().isEmpty());
    }
}

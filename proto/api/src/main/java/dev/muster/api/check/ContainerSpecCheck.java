package dev.muster.api.check;

import dev.muster.api.ConfigReference;
import dev.muster.api.ContainerSpec;
import dev.muster.api.Durations;
import dev.muster.api.FileTarget;
import dev.muster.api.Mount;
import dev.muster.api.SecretReference;
import dev.muster.api.container.HealthTests;
import dev.muster.api.container.MountRules;
import dev.muster.api.image.ImageReference;
import dev.muster.api.volume.ClusterVolumes;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/** Checks a container spec in isolation, with swarm's error messages. Pure. */
public final class ContainerSpecCheck {

    /** The node replaces this word with its own address. */
    private static final String HOST_GATEWAY = "host-gateway";

    private ContainerSpecCheck() {}

    static void check(ContainerSpec container) {
        if (container.getImage().isEmpty()) {
            throw SpecFailure.invalid("ContainerSpec: image reference must be provided");
        }
        try {
            ImageReference.parse(container.getImage());
        } catch (IllegalArgumentException e) {
            throw SpecFailure.invalid("ContainerSpec: " + e.getMessage());
        }
        mounts(container.getMountsList());
        HookCheck.check(container);
        container.getHostsList().forEach(ContainerSpecCheck::host);
        if (container.hasHealthcheck()) {
            HealthTests.problem(container.getHealthcheck()).ifPresent(problem -> {
                throw SpecFailure.invalid("ContainerSpec: " + problem);
            });
        }
        if (Durations.duration(container.getStopGracePeriod()).isNegative()) {
            throw SpecFailure.invalid("ContainerSpec: stop grace period cannot be negative");
        }
        if (!container.getIsolation().isEmpty() && !container.getIsolation().equals("default")) {
            throw SpecFailure.invalid(
                    "ContainerSpec: isolation \"" + container.getIsolation() + "\" is for Windows containers only");
        }
        if (container.getPrivileges().hasCredentialSpec()) {
            throw SpecFailure.invalid("ContainerSpec: credential specs are for Windows containers only");
        }
        var selinux = container.getPrivileges().getSelinux();
        if (!selinux.getDisable() && selinux.getSerializedSize() > 0) {
            throw SpecFailure.notYet("SELinux labels");
        }
        for (var server : container.getDns().getNameserversList()) {
            if (!isAddress(server)) {
                throw SpecFailure.invalid("ContainerSpec: DNS server \"" + server + "\" is not an IP address");
            }
        }
    }

    /** Checks a line for /etc/hosts, where an invalid line would be silently ignored. */
    private static void host(String entry) {
        var words = entry.strip().split("\\s+", -1);
        if (words.length < 2) {
            throw SpecFailure.invalid(
                    "ContainerSpec: extra host \"" + entry + "\" must be an IP address followed by its host names");
        }
        if (!words[0].equals(HOST_GATEWAY) && !isAddress(words[0])) {
            throw SpecFailure.invalid("ContainerSpec: invalid IP address in add-host: \"" + words[0] + "\"");
        }
    }

    /** Whether the text is an address in the format of /etc/hosts: complete and without brackets. */
    public static boolean isAddress(String text) {
        if (text.contains(":") ? text.startsWith("[") : text.split("\\.", -1).length != 4) {
            return false;
        }
        try {
            InetAddress.ofLiteral(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static void mounts(List<Mount> mounts) {
        var targets = new HashSet<String>();
        for (var mount : mounts) {
            mount(mount);
            if (!targets.add(mount.getTarget())) {
                throw SpecFailure.invalid("ContainerSpec: duplicate mount point: " + mount.getTarget());
            }
        }
    }

    private static void mount(Mount mount) {
        if (!mount.getTarget().startsWith("/") || mount.getTarget().equals("/")) {
            throw SpecFailure.invalid("invalid mount target, must be an absolute path below /: " + mount.getTarget());
        }
        switch (mount.getType()) {
            case BIND -> {
                if (!mount.getSource().startsWith("/")) {
                    throw SpecFailure.invalid(
                            "invalid bind mount source, must be an absolute path: " + mount.getSource());
                }
                var propagation = mount.getBind().getPropagation();
                if (!propagation.isEmpty() && !MountRules.PROPAGATIONS.contains(propagation)) {
                    throw SpecFailure.invalid("invalid bind mount propagation: \"" + propagation + "\"");
                }
                recursion(mount);
            }
            case TMPFS -> {
                if (!mount.getSource().isEmpty()) {
                    throw SpecFailure.invalid("invalid tmpfs source, source must be empty");
                }
            }
            case VOLUME -> {}
            case NPIPE -> throw SpecFailure.invalid("mounts of type npipe are for Windows containers only");
            case CLUSTER -> {
                if (!ClusterVolumes.isSource(mount.getSource())
                        || !mount.getVolume().getSubpath().isEmpty()) {
                    throw SpecFailure.invalid("invalid cluster mount \"" + mount.getSource()
                            + "\": its source is a volume's name or group:NAME, without placeholders or a subpath");
                }
            }
            case IMAGE -> throw SpecFailure.notYet("mounts of type image");
            case UNRECOGNIZED -> throw SpecFailure.invalid("unknown type of mount at " + mount.getTarget());
        }
    }

    /** Without these conditions, later mounts that propagate from the host would be writable. */
    private static void recursion(Mount mount) {
        var bind = mount.getBind();
        if (!bind.getReadOnlyForceRecursive()) {
            return;
        }
        if (!mount.getReadOnly()) {
            throw SpecFailure.invalid(
                    "mount " + mount.getTarget() + ": 'bind-recursive=readonly' requires 'readonly' as well");
        }
        if (bind.getNonRecursive() || bind.getReadOnlyNonRecursive()) {
            throw SpecFailure.invalid("mount " + mount.getTarget()
                    + ": ReadOnlyForceRecursive conflicts with NonRecursive and ReadOnlyNonRecursive");
        }
        if (!bind.getPropagation().isEmpty() && !bind.getPropagation().equals("rprivate")) {
            throw SpecFailure.invalid(
                    "mount " + mount.getTarget() + ": 'bind-recursive=readonly' requires 'bind-propagation=rprivate'");
        }
    }

    /** For references whose ids and names are filled in. */
    public static void references(ContainerSpec container) {
        for (var secret : container.getSecretsList()) {
            reference("secret", secret.getSecretId(), secret.getSecretName(), secret.hasFile());
        }
        for (var config : container.getConfigsList()) {
            reference("config", config.getConfigId(), config.getConfigName(), config.hasFile());
        }
        targets(container);
    }

    private static void reference(String kind, String id, String name, boolean hasTarget) {
        if (id.isEmpty() || name.isEmpty()) {
            throw SpecFailure.invalid("malformed " + kind + " reference");
        }
        if (!hasTarget) {
            throw SpecFailure.invalid("malformed " + kind + " reference, no target provided");
        }
    }

    /** Checks the files that secrets and configs are given. */
    static void targets(ContainerSpec container) {
        Map<String, String> secrets = new HashMap<>();
        container.getSecretsList().stream()
                .filter(SecretReference::hasFile)
                .forEach(secret -> target("secret", secret.getFile(), secret.getSecretName(), secrets));
        Map<String, String> configs = new HashMap<>();
        container.getConfigsList().stream()
                .filter(ConfigReference::hasFile)
                .forEach(config -> target("config", config.getFile(), config.getConfigName(), configs));
    }

    private static void target(String kind, FileTarget file, String name, Map<String, String> targets) {
        var path = file.getName();
        if (path.isEmpty()
                || path.endsWith("/")
                || Arrays.asList(path.split("/")).contains("..")) {
            throw SpecFailure.invalid("malformed file " + kind + " reference, invalid target file name provided");
        }
        var other = targets.putIfAbsent(path, name);
        if (other != null) {
            throw SpecFailure.invalid(
                    kind + " references '" + other + "' and '" + name + "' have a conflicting target: '" + path + "'");
        }
    }
}

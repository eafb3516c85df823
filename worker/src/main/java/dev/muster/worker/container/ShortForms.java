package dev.muster.worker.container;

import com.google.protobuf.ByteString;
import dev.muster.api.ContainerSpec;
import dev.muster.api.Mount;
import dev.muster.api.Privileges;
import dev.muster.api.StandaloneSpec;
import dev.muster.api.container.MountRules;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Expands the short forms in a stand-alone container's spec: {@code -v}, {@code --tmpfs}, {@code --security-opt}. Pure.
 */
final class ShortForms {
    static final String SELINUX_LABEL = "label[:=](user|role|type|level|filetype):.+";

    private ShortForms() {}

    /** @param mountsOf the mounts of another container, each volume with its name */
    static ContainerSpec expand(StandaloneSpec spec, Function<String, List<Mount>> mountsOf) {
        var container = spec.getContainer().toBuilder();
        var overridable = new ArrayList<Mount>();
        spec.getVolumesFromList().forEach(from -> overridable.addAll(borrowed(from, mountsOf)));
        for (var text : spec.getBindsList()) {
            var mount = withDriver(bind(text), spec.getVolumeDriver());
            if (mount.getSource().isEmpty()) {
                overridable.add(mount);
            } else {
                container.addMounts(mount);
            }
        }
        new TreeMap<>(spec.getTmpfsMap()).forEach((target, options) -> container.addMounts(tmpfs(target, options)));
        if (spec.getShmSize() != 0) {
            var shared = tmpfs("/dev/shm", "mode=1777").toBuilder();
            shared.getTmpfsBuilder().setSizeBytes(spec.getShmSize());
            overridable.add(shared.build());
        }
        // Any other mount at the same target takes precedence over these.
        var taken = container.getMountsList().stream()
                .map(ShortForms::place)
                .collect(Collectors.toCollection(HashSet::new));
        for (var mount : overridable) {
            if (taken.add(place(mount))) {
                container.addMounts(mount);
            }
        }
        spec.getSecurityOptList().forEach(option -> security(option, container.getPrivilegesBuilder()));
        return container.build();
    }

    private static List<String> place(Mount mount) {
        return Stream.of(mount.getTarget().split("/", -1))
                .filter(part -> !part.isEmpty())
                .toList();
    }

    private static List<Mount> borrowed(String text, Function<String, List<Mount>> mountsOf) {
        var parts = text.split(":", 2);
        var mode = parts.length > 1 ? parts[1] : "rw";
        if (!Set.of("ro", "rw").contains(mode)) {
            throw ContainerFailure.invalid("invalid mode of volumes from " + text + ": use ro or rw");
        }
        return mountsOf.apply(parts[0]).stream()
                .filter(mount -> mount.getType() != Mount.Type.TMPFS)
                .map(mount -> mount.toBuilder()
                        .setReadOnly(mount.getReadOnly() || mode.equals("ro"))
                        .build())
                .toList();
    }

    private static Mount bind(String text) {
        var parts = List.of(text.split(":", -1));
        if (parts.size() > 3 || parts.contains("")) {
            throw ContainerFailure.invalid(
                    "invalid volume specification: '" + text + "': expected [SOURCE:]TARGET[:OPTIONS]");
        }
        var mount = Mount.newBuilder().setType(Mount.Type.VOLUME);
        if (parts.size() == 1) {
            return mount.setTarget(text).build();
        }
        mount.setSource(parts.get(0)).setTarget(parts.get(1));
        if (text.startsWith("/")) {
            mount.setType(Mount.Type.BIND).getBindBuilder().setCreateMountpoint(true);
        }
        for (var option : (parts.size() == 3 ? parts.get(2) : "rw").split(",", -1)) {
            switch (option) {
                case "ro", "rw" -> mount.setReadOnly(option.equals("ro"));
                case "nocopy" -> mount.getVolumeBuilder().setNoCopy(true);
                case "private", "rprivate", "shared", "rshared", "slave", "rslave" ->
                    mount.getBindBuilder().setPropagation(option);
                // Labels for SELinux, which containers here do not have, and hints for macOS.
                case "z", "Z", "cached", "delegated", "consistent" -> {}
                default -> throw ContainerFailure.invalid("invalid mode: " + option + " in '" + text + "'");
            }
        }
        return mount.build();
    }

    private static Mount tmpfs(String target, String options) {
        var mount = Mount.newBuilder().setType(Mount.Type.TMPFS).setTarget(target);
        mount.getTmpfsBuilder().addAllOptions(options.isEmpty() ? List.of() : List.of(options.split(",", -1)));
        return mount.build();
    }

    private static void security(String written, Privileges.Builder privileges) {
        var option = written.replaceFirst("[:=]", "=");
        switch (option) {
            case "no-new-privileges", "no-new-privileges=true" -> privileges.setNoNewPrivileges(true);
            case "no-new-privileges=false" -> privileges.setNoNewPrivileges(false);
            case "apparmor=unconfined" -> privileges.setApparmorDisabled(true);
            case "seccomp=unconfined" -> privileges.setSeccomp(Privileges.Seccomp.SECCOMP_UNCONFINED);
            case "apparmor=docker-default", "apparmor=muster-default", "seccomp=builtin", "label=disable" -> {}
            case String label when label.matches(SELINUX_LABEL) -> {}
            case String profile
            when profile.startsWith("seccomp={") ->
                privileges
                        .setSeccomp(Privileges.Seccomp.SECCOMP_CUSTOM)
                        .setSeccompProfile(ByteString.copyFromUtf8(profile.substring("seccomp=".length())));
            default ->
                throw ContainerFailure.invalid("invalid --security-opt " + written
                        + ": use no-new-privileges, apparmor=unconfined, seccomp=unconfined or seccomp=PROFILE");
        }
    }

    /** Gives a volume the driver of {@code --volume-driver}. */
    static Mount withDriver(Mount mount, String driver) {
        if (mount.getType() != Mount.Type.VOLUME || MountRules.isLocal(driver)) {
            return mount;
        }
        var named = mount.toBuilder();
        named.getVolumeBuilder().getDriverBuilder().setName(driver);
        return named.build();
    }
}

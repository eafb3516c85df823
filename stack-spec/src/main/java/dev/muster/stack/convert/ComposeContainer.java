package dev.muster.stack.convert;

import com.google.protobuf.ByteString;
import dev.muster.api.ContainerSpec;
import dev.muster.api.Device;
import dev.muster.api.Hook;
import dev.muster.api.Mount;
import dev.muster.api.Privileges;
import dev.muster.api.TmpfsOptions;
import dev.muster.api.container.DeviceNames;
import dev.muster.api.container.DeviceRequests;
import dev.muster.api.service.Hooks;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.stack.document.Value;
import dev.muster.stack.grammar.ByteSize;
import dev.muster.stack.load.LoadContext;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Settings of a service that Docker's {@code stack deploy} ignores, but Muster's nodes support: devices, privileges, hooks,
 * an empty entrypoint, and the size of {@code /dev/shm}.
 */
record ComposeContainer(LoadContext context) {
    private static final Pattern DEVICE = Pattern.compile("(/[^:]*)(?::(/[^:]*))?(?::([rwm]{1,3}))?");
    private static final Pattern SECURITY = Pattern.compile("([a-z-]+)(?:[=:](.*))?");
    private static final String SHARED_MEMORY = "/dev/shm";
    private static final int MAX_PROFILE_BYTES = 1 << 20;

    void put(String name, Value.Mapping service, ContainerSpec.Builder container) {
        container.setPrivileged(service.flag("privileged"));
        if (service.find("entrypoint").isPresent()
                && container.getCommandCount() == 0
                && container.getArgsCount() > 0) {
            // An empty entrypoint removes that of the image. Without a command, nothing would be left to run.
            container.addCommand("");
        }
        service.items("devices").forEach(device -> device((Value.Scalar) device, container));
        for (Value option : service.items("security_opt")) {
            security(name, (Value.Scalar) option, container);
        }
        service.scalar("shm_size").ifPresent(size -> sharedMemory(name, size, container));
        Hooks.set(container, hook -> steps(name, service, hook));
    }

    private List<Hook> steps(String name, Value.Mapping service, String hook) {
        List<Value> extension = service.items("x-" + hook);
        if (!extension.isEmpty() && !service.items(hook).isEmpty()) {
            context.problems()
                    .add(
                            service.keyAt(hook),
                            "service " + name + " has both " + hook + " and x-" + hook,
                            "they mean the same: use one of them");
        }
        return (extension.isEmpty() ? service.items(hook) : extension)
                .stream().map(step -> step((Value.Mapping) step)).toList();
    }

    private static Hook step(Value.Mapping written) {
        Hook.Builder step = Hook.newBuilder()
                .addAllCommand(ServiceConverter.texts(written, "command"))
                .setImage(written.text("image"))
                .setUser(written.text("user"))
                .setDir(written.text("working_dir"))
                .addAllEnv(ServiceConverter.environment(written))
                .setPrivileged(written.flag("privileged"))
                .setPerReplica(written.flag("per_replica"));
        DeployConverter.duration(written, "x-timeout").ifPresent(step::setTimeout);
        return step.build();
    }

    private void device(Value.Scalar written, ContainerSpec.Builder container) {
        if (DeviceNames.isName(written.text())) {
            container.addDeviceRequests(DeviceRequests.named(written.text()));
            return;
        }
        Matcher device = DEVICE.matcher(written.text());

        if (!device.matches()) {
            ignore(written, "devices", "expected a path such as /dev/ttyUSB0, or VENDOR/CLASS=NAME alone");
            return;
        }
        String target = device.group(2) == null ? device.group(1) : device.group(2);
        container.addDevices(Device.newBuilder()
                .setSource(device.group(1))
                .setTarget(target)
                .setPermissions(device.group(3) == null ? "rwm" : device.group(3)));
    }

    private void ignore(Value.Scalar written, String key, String hint) {
        context.warnings().add(written.at() + ": " + key + ": " + written.text() + " has no effect (" + hint + ")");
    }

    private void security(String service, Value.Scalar written, ContainerSpec.Builder container) {
        Matcher option = SECURITY.matcher(written.text());
        String name = option.matches() ? option.group(1) : "";
        String value = option.matches() && option.group(2) != null ? option.group(2) : "";
        Privileges.Builder privileges = container.getPrivilegesBuilder();
        boolean unconfined = value.equals("unconfined");
        switch (name) {
            case "no-new-privileges" -> privileges.setNoNewPrivileges(!value.equals("false"));
            case "seccomp" -> {
                privileges.setSeccomp(
                        unconfined ? Privileges.Seccomp.SECCOMP_UNCONFINED : Privileges.Seccomp.SECCOMP_CUSTOM);
                if (!unconfined) {
                    profile(service, written, value, privileges);
                }
            }
            case "apparmor" -> {
                privileges.setApparmorDisabled(unconfined);
                if (!unconfined) {
                    ignore(written, "security_opt", "nodes have one profile for all containers");
                }
            }
            default -> ignore(written, "security_opt", "expected no-new-privileges, seccomp=… or apparmor=unconfined");
        }
        if (privileges.build().equals(Privileges.getDefaultInstance())) {
            container.clearPrivileges();
        }
    }

    private void profile(String service, Value.Scalar written, String path, Privileges.Builder privileges) {
        String file = context.absolute(path);
        try {
            privileges.setSeccompProfile(ByteString.copyFrom(context.files().read(file, MAX_PROFILE_BYTES)));
        } catch (IOException failure) {
            context.problems()
                    .addUnread(
                            written.at(),
                            "service " + service + ": " + LoadContext.reason(file, failure),
                            file,
                            failure);
        }
    }

    private void sharedMemory(String service, Value.Scalar size, ContainerSpec.Builder container) {
        boolean mounted = container.getMountsList().stream()
                .anyMatch(mount -> mount.getTarget().equals(SHARED_MEMORY));
        if (mounted) {
            return;
        }
        try {
            container.addMounts(Mount.newBuilder()
                    .setType(Mount.Type.TMPFS)
                    .setTarget(SHARED_MEMORY)
                    .setTmpfs(TmpfsOptions.newBuilder()
                            .setSizeBytes(ByteSize.parse(size.text()))
                            .setMode(01777)));
        } catch (SyntaxFailure failure) {
            context.problems()
                    .add(size.at(), "service " + service + ": shm_size: " + failure.getMessage(), "such as 256m");
        }
    }
}

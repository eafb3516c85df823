package dev.muster.cli.service;

import dev.muster.api.Dependency;
import dev.muster.api.Device;
import dev.muster.api.ServiceSpec;
import dev.muster.api.SyntaxFailure;
import dev.muster.api.container.DeviceRules;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Outline;
import dev.muster.cli.value.DependencyOption;
import java.util.ArrayList;
import java.util.List;

/** The requirements of a service besides its own container: other services, and parts of its host. */
final class ServiceRequirements {

    private static final String DEPENDENCY =
            "NAME, NAME:healthy or NAME:completed. Add \",restart\" to restart with that service, \",optional\" to"
                    + " ignore it if it does not exist, or \",unless-failed\" to stop waiting if it fails";
    private static final String DEVICE = "PATH[:PATH_IN_CONTAINER][:rwm]";

    private ServiceRequirements() {}

    static Flags create(Flags flags) {
        return privileged(flags)
                .list("device", "device", "Devices of the host: " + DEVICE, ServiceRequirements::device)
                .section("Service")
                .list(
                        "depends-on",
                        "service",
                        "Services that must run before tasks start: " + DEPENDENCY,
                        DependencyOption::parse);
    }

    static Flags update(Flags flags) {
        return privileged(flags)
                .list("device-add", "device", "Add devices of the host: " + DEVICE, ServiceRequirements::device)
                .list("device-rm", "Remove devices by their paths on the host")
                .section("Service")
                .list("depends-on-add", "service", "Add services to wait for: " + DEPENDENCY, DependencyOption::parse)
                .list("depends-on-rm", "Remove services to wait for");
    }

    private static Flags privileged(Flags flags) {
        return flags.section("Container")
                .bool("privileged", "Give the containers full access to their host (needs musterd --allow-privileged)");
    }

    private static Device device(String text) {
        try {
            return DeviceRules.parse(text);
        } catch (IllegalArgumentException e) {
            throw new SyntaxFailure(String.valueOf(e.getMessage()));
        }
    }

    /** Applies the flags of {@code service create}. */
    static void put(Arguments flags, ServiceSpec.Builder spec) {
        spec.getTaskBuilder()
                .getContainerBuilder()
                .setPrivileged(flags.is("privileged"))
                .addAllDevices(flags.list("device", ServiceRequirements::device));
        spec.addAllDependencies(flags.list("depends-on", DependencyOption::parse));
    }

    /** Applies the flags of {@code service update}. */
    static void change(Arguments flags, ServiceSpec.Builder spec) {
        var container = spec.getTaskBuilder().getContainerBuilder();
        flags.find("privileged").ifPresent(_ -> container.setPrivileged(flags.is("privileged")));
        List<Device> devices = new ArrayList<>(container.getDevicesList());
        for (String path : flags.list("device-rm")) {
            remove("device", path, devices.removeIf(device -> device.getSource().equals(path)));
        }
        for (String text : flags.list("device-add")) {
            Device added = device(text);
            devices.removeIf(device -> device.getTarget().equals(added.getTarget()));
            devices.add(added);
        }
        container.clearDevices().addAllDevices(devices);
        List<Dependency> dependencies = new ArrayList<>(spec.getDependenciesList());
        for (String name : flags.list("depends-on-rm")) {
            remove(
                    "dependency",
                    name,
                    dependencies.removeIf(dependency -> dependency.getService().equals(name)));
        }
        for (String text : flags.list("depends-on-add")) {
            Dependency added = DependencyOption.parse(text);
            dependencies.removeIf(dependency -> dependency.getService().equals(added.getService()));
            dependencies.add(added);
        }
        spec.clearDependencies().addAllDependencies(dependencies);
    }

    private static void remove(String what, String name, boolean found) {
        if (!found) {
            throw new CommandFailure("could not find " + what + " `" + name + "` to remove it");
        }
    }

    /** For {@code service inspect --pretty}. */
    static void print(ServiceSpec spec, Outline out) {
        out.list("Depends On", spec.getDependenciesList(), DependencyOption::format);
        var container = spec.getTask().getContainer();
        if (container.getPrivileged()) {
            out.line("Privileged", true);
        }
        out.list(
                "Devices",
                container.getDevicesList(),
                device -> device.getSource() + ":" + device.getTarget() + ":" + device.getPermissions());
    }
}

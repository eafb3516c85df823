package dev.muster.cli.service;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Dependency;
import dev.muster.api.Device;
import dev.muster.api.DeviceRequest;
import dev.muster.api.ServiceSpec;
import dev.muster.api.container.DeviceNames;
import dev.muster.api.container.DeviceRequests;
import dev.muster.api.container.DeviceRules;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Outline;
import dev.muster.cli.value.DependencyOption;
import dev.muster.cli.value.GpuOption;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The requirements of a service besides its own container: other services, and parts of its host. */
final class ServiceRequirements {

    private static final String DEPENDENCY =
            "NAME, NAME:healthy or NAME:completed. Add \",restart\" to restart with that service, \",optional\" to"
                    + " ignore it if it does not exist, or \",unless-failed\" to stop waiting if it fails";
    private static final String DEVICE = "VENDOR/CLASS=NAME or PATH[:PATH_IN_CONTAINER][:rwm]";
    private static final String GPUS = "a count reserves them for each task; all or device=ID shares them";

    private ServiceRequirements() {}

    static Flags create(Flags flags) {
        return privileged(flags)
                .list("device", "device", "Devices of the host: " + DEVICE, ServiceRequirements::checkDevice)
                .list("gpus", "gpus", "GPUs: " + GPUS, GpuOption::parse)
                .section("Service")
                .list(
                        "depends-on",
                        "service",
                        "Services that must run before tasks start: " + DEPENDENCY,
                        DependencyOption::parse);
    }

    static Flags update(Flags flags) {
        return privileged(flags)
                .list("device-add", "device", "Add devices of the host: " + DEVICE, ServiceRequirements::checkDevice)
                .list("device-rm", "Remove devices by their names, or their paths on the host")
                .list("gpus", "gpus", "Replace the GPUs: " + GPUS + "; none removes them", ServiceRequirements::gpus)
                .section("Service")
                .list("depends-on-add", "service", "Add services to wait for: " + DEPENDENCY, DependencyOption::parse)
                .list("depends-on-rm", "Remove services to wait for");
    }

    private static Flags privileged(Flags flags) {
        return flags.section("Container")
                .bool("privileged", "Give the containers full access to their host (needs musterd --allow-privileged)");
    }

    private static void checkDevice(String text) {
        if (!DeviceNames.isName(text)) {
            device(text);
        }
    }

    private static Optional<DeviceRequest> gpus(String text) {
        return text.equals("none") ? Optional.empty() : Optional.of(GpuOption.parse(text));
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
        spec.getTaskBuilder().getContainerBuilder().setPrivileged(flags.is("privileged"));
        for (String text : flags.list("device")) {
            if (DeviceNames.isName(text)) {
                DeviceRequests.add(DeviceRequests.named(text), spec.getTaskBuilder());
            } else {
                spec.getTaskBuilder().getContainerBuilder().addDevices(device(text));
            }
        }
        flags.list("gpus", GpuOption::parse).forEach(request -> DeviceRequests.add(request, spec.getTaskBuilder()));
        spec.addAllDependencies(flags.list("depends-on", DependencyOption::parse));
    }

    /** Applies the flags of {@code service update}. */
    static void change(Arguments flags, ServiceSpec.Builder spec) {
        var container = spec.getTaskBuilder().getContainerBuilder();
        flags.find("privileged").ifPresent(_ -> container.setPrivileged(flags.is("privileged")));
        if (flags.has("gpus")) {
            DeviceRequests.removeGpus(spec.getTaskBuilder());
            flags.list("gpus", ServiceRequirements::gpus).stream()
                    .flatMap(Optional::stream)
                    .forEach(request -> DeviceRequests.add(request, spec.getTaskBuilder()));
        }
        changeDevices(flags, container);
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

    private static void changeDevices(Arguments flags, ContainerSpec.Builder container) {
        List<Device> devices = new ArrayList<>(container.getDevicesList());
        Set<DeviceRequest> requests = new LinkedHashSet<>(container.getDeviceRequestsList());
        for (String text : flags.list("device-rm")) {
            remove(
                    "device",
                    text,
                    requests.removeIf(request -> DeviceRequests.text(request).equals(text))
                            || devices.removeIf(device -> device.getSource().equals(text)));
        }
        for (String text : flags.list("device-add")) {
            if (DeviceNames.isName(text)) {
                requests.add(DeviceRequests.named(text));
            } else {
                Device added = device(text);
                devices.removeIf(device -> device.getTarget().equals(added.getTarget()));
                devices.add(added);
            }
        }
        container.clearDevices().addAllDevices(devices).clearDeviceRequests().addAllDeviceRequests(requests);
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
        out.list("Shared Devices", container.getDeviceRequestsList(), DeviceRequests::text);
        out.list(
                "Reserved Devices",
                spec.getTask().getResources().getReservations().getGenericList().stream()
                        .filter(DeviceNames::isDevice)
                        .toList(),
                DeviceRequests::text);
    }
}

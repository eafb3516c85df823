package dev.muster.api.container;

import dev.muster.api.DeviceRequest;
import dev.muster.api.GenericResource;
import dev.muster.api.NodeDevice;
import dev.muster.api.TaskSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The meaning of a request for devices that CDI files describe. Managers and nodes choose by the same rules. Pure. */
public final class DeviceRequests {
    /** The count that means all. */
    public static final long ALL = -1;

    private static final String CDI = "cdi";

    private static final Map<String, String> KINDS =
            Map.of("", DeviceNames.GPU, "nvidia", "nvidia.com/gpu", "amd", "amd.com/gpu");

    /** NVIDIA's parts of a driver. Its CDI file has all of them. */
    private static final List<String> CAPABILITIES =
            List.of("gpu", "nvidia", "amd", "compute", "utility", "graphics", "video", "display", "compat32", "ngx");

    private DeviceRequests() {}

    /** The request for one device by its full name. */
    public static DeviceRequest named(String name) {
        return DeviceRequest.newBuilder().setDriver(CDI).addDeviceIds(name).build();
    }

    /** Whether it lists full names, as {@code --device} does. */
    public static boolean isNamed(DeviceRequest request) {
        return request.getDriver().equals(CDI);
    }

    public static Optional<String> problem(DeviceRequest request) {
        String driver = request.getDriver();
        boolean gpu = KINDS.containsKey(driver);
        if (!gpu && !isNamed(request) && !DeviceNames.isKind(driver)) {
            return Optional.of("unknown device driver \"" + driver
                    + "\": expected nvidia, amd, cdi, or a kind such as vendor.com/fpga");
        }
        if (request.getDeviceIdsCount() > 0 && request.getCount() != 0) {
            return Optional.of("a request for devices cannot have both a count and IDs: remove one of them");
        }
        if (request.getDeviceIdsCount() == 0 && isNamed(request)) {
            return Optional.of("the device driver cdi needs IDs such as nvidia.com/gpu=0."
                    + " For a count, use the kind as the driver: nvidia.com/gpu");
        }
        if (request.getDeviceIdsCount() == 0 && request.getCount() <= 0 && request.getCount() != ALL) {
            return Optional.of("invalid count of devices " + request.getCount() + ": expected all, or at least 1");
        }
        return request.getDeviceIdsList().stream()
                .filter(id -> !DeviceNames.isName(isNamed(request) ? id : "vendor/class=" + id))
                .map(id -> "invalid device ID \"" + id + "\": expected "
                        + (isNamed(request) ? "VENDOR/CLASS=NAME" : "a name such as 0, or the driver cdi"))
                .findFirst()
                .or(() -> gpu ? problemOfCapabilities(request) : Optional.empty());
    }

    private static Optional<String> problemOfCapabilities(DeviceRequest request) {
        return request.getCapabilitiesList().stream()
                .flatMap(all -> Stream.of(all.split(",", -1)))
                .filter(word -> !CAPABILITIES.contains(word.replaceFirst("^nvidia-", "")) && !word.matches("(all)?"))
                .map(word -> "unknown GPU capability \"" + word + "\": expected gpu. For other devices, use their kind"
                        + " as the driver, such as vendor.com/fpga")
                .findFirst();
    }

    /** Adds a valid request to a service: a count reserves, and everything else shares. */
    public static void add(DeviceRequest request, TaskSpec.Builder task) {
        if (request.getCount() > 0) {
            task.getResourcesBuilder()
                    .getReservationsBuilder()
                    .addGeneric(DeviceNames.reservation(kind(request), request.getCount()));
            return;
        }
        var whole = request.toBuilder().clearCapabilities().clearDeviceIds().build();
        var parts = request.getDeviceIdsCount() == 0
                ? Stream.of(whole)
                : request.getDeviceIdsList().stream()
                        .map(id -> whole.toBuilder().addDeviceIds(id).build());
        var container = task.getContainerBuilder();
        for (var part : parts.toList()) {
            if (!container.getDeviceRequestsList().contains(part)) {
                container.addDeviceRequests(part);
            }
        }
    }

    /** What {@code --gpus} replaces, as users read it: all requests except the names of other devices than GPUs. */
    public static List<String> gpus(TaskSpec task) {
        return Stream.concat(
                        task.getResources().getReservations().getGenericList().stream()
                                .filter(DeviceNames::isDevice)
                                .map(DeviceRequests::text),
                        task.getContainer().getDeviceRequestsList().stream()
                                .filter(DeviceRequests::isGpu)
                                .map(DeviceRequests::text))
                .toList();
    }

    /** Removes the {@link #gpus}. */
    public static void removeGpus(TaskSpec.Builder task) {
        var others = task.getContainer().getDeviceRequestsList().stream()
                .filter(request -> !isGpu(request))
                .toList();
        task.getContainerBuilder().clearDeviceRequests().addAllDeviceRequests(others);
        var reserved = task.getResources().getReservations().getGenericList();
        if (reserved.stream().anyMatch(DeviceNames::isDevice)) {
            task.getResourcesBuilder()
                    .getReservationsBuilder()
                    .clearGeneric()
                    .addAllGeneric(reserved.stream()
                            .filter(resource -> !DeviceNames.isDevice(resource))
                            .toList());
        }
    }

    private static boolean isGpu(DeviceRequest request) {
        return !isNamed(request)
                || request.getDeviceIdsList().stream()
                        .allMatch(name -> DeviceNames.matches(DeviceNames.GPU, DeviceNames.kind(name)));
    }

    /** A reservation of devices, for users. */
    public static String text(GenericResource reserved) {
        return reserved.hasNamed()
                ? DeviceNames.name(reserved).orElseThrow()
                : reserved.getDiscrete() + " " + DeviceNames.kind(reserved).orElseThrow();
    }

    /** Whether a task reserves or shares any such device. */
    public static boolean anyIn(TaskSpec task) {
        return task.getContainer().getDeviceRequestsCount() > 0
                || task.getResources().getReservations().getGenericList().stream()
                        .anyMatch(DeviceNames::isDevice);
    }

    /** The requests for the devices that were reserved for a task. */
    public static List<DeviceRequest> of(List<GenericResource> assigned) {
        return assigned.stream()
                .flatMap(resource -> DeviceNames.name(resource).stream())
                .map(DeviceRequests::named)
                .toList();
    }

    /** The kind or the class that a request without full names asks for. */
    private static String kind(DeviceRequest request) {
        return KINDS.getOrDefault(request.getDriver(), request.getDriver());
    }

    /** For users: {@code gpu=all}, {@code nvidia.com/gpu=0}, {@code 2 gpu}. */
    public static String text(DeviceRequest request) {
        if (request.getCount() != 0) {
            return request.getCount() == ALL ? kind(request) + "=all" : request.getCount() + " " + kind(request);
        }
        return wanted(request).collect(Collectors.joining(", "));
    }

    private static Stream<String> wanted(DeviceRequest request) {
        return request.getDeviceIdsList().stream().map(id -> isNamed(request) ? id : kind(request) + "=" + id);
    }

    /** The names of the devices that a container gets on a node; empty if the node lacks any. */
    public static Optional<List<String>> select(DeviceRequest request, List<NodeDevice> devices) {
        if (request.getCount() == 0) {
            var found = wanted(request)
                    .flatMap(name -> find(name, devices).stream())
                    .toList();
            return found.size() == request.getDeviceIdsCount() ? Optional.of(found) : Optional.empty();
        }
        var single = devices.stream()
                .filter(device -> !device.getGroup())
                .flatMap(device -> device.getNamesList().stream()
                        .filter(name -> DeviceNames.matches(kind(request), DeviceNames.kind(name)))
                        .limit(1))
                .toList();
        if (single.size() < Math.max(1, request.getCount())) {
            return Optional.empty();
        }
        return Optional.of(
                request.getCount() > 0
                        ? single.subList(0, (int) request.getCount())
                        // The vendor's own entry for all may have more than the sum of the devices.
                        : single.stream()
                                .map(name -> find(DeviceNames.kind(name) + "=" + DeviceNames.ALL, devices)
                                        .orElse(name))
                                .distinct()
                                .toList());
    }

    private static Optional<String> find(String wanted, List<NodeDevice> devices) {
        return devices.stream()
                .flatMap(device -> device.getNamesList().stream())
                .filter(name -> DeviceNames.id(name).equals(DeviceNames.id(wanted))
                        && DeviceNames.matches(DeviceNames.kind(wanted), DeviceNames.kind(name)))
                .findFirst();
    }

    /**
     * A warning if the choice of a vendor is left open, and there are several. An image usually suits only one.
     *
     * @param reserved the generic resources that are reserved besides the requests
     */
    public static Optional<String> warning(
            List<DeviceRequest> requests, List<GenericResource> reserved, List<NodeDevice> devices) {
        boolean anyVendor = Stream.concat(
                        requests.stream().map(DeviceRequests::kind),
                        reserved.stream().flatMap(resource -> DeviceNames.kind(resource).stream()))
                .anyMatch(DeviceNames.GPU::equals);
        var kinds = devices.stream()
                .flatMap(device -> device.getNamesList().stream()
                        .map(DeviceNames::kind)
                        .filter(kind -> DeviceNames.matches(DeviceNames.GPU, kind))
                        .limit(1))
                .collect(Collectors.toCollection(TreeSet::new));
        return anyVendor && kinds.size() > 1
                ? Optional.of("the GPU may be of any of these kinds: " + String.join(", ", kinds)
                        + ". Name the one that the image supports as the driver, such as driver=" + kinds.getLast())
                : Optional.empty();
    }

    /** Those of the requests that a node with these devices cannot meet. */
    public static List<DeviceRequest> unmet(List<DeviceRequest> requests, List<NodeDevice> devices) {
        return requests.stream()
                .filter(request -> select(request, devices).isEmpty())
                .toList();
    }
}

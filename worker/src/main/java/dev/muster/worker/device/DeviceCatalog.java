package dev.muster.worker.device;

import dev.muster.api.DeviceRequest;
import dev.muster.api.NodeDevice;
import dev.muster.api.container.DeviceNames;
import dev.muster.api.container.DeviceRequests;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The devices that a node offers at one moment, and why it does not offer others. Immutable. */
final class DeviceCatalog {
    static final String REMEDY =
            "Generate the CDI file again, for example with `nvidia-ctk cdi generate`, or fix or remove it";

    /** The names are part of the node's description, which is limited to 64 KiB. Enough for 100 devices with UUIDs. */
    private static final int MAX_NAMES_BYTES = 12 << 10;

    private static final int ENTRY_BYTES = 16;

    /** The longest id is the UUID, which stays when cards change places. A longer kind is for special purposes. */
    private static final Comparator<String> LASTING_FIRST = Comparator.comparing(DeviceCatalog::isAll)
            .thenComparingInt(name -> DeviceNames.kind(name).length())
            .thenComparingInt(name -> -name.length())
            .thenComparing(Comparator.naturalOrder());

    private final Map<String, CdiDevice> usable = new LinkedHashMap<>();
    private final List<NodeDevice> devices;
    private final List<String> problems;

    /**
     * @param described one entry for each name
     * @param problemsOfFiles of the files that could not be read
     *
     */
    DeviceCatalog(Collection<CdiDevice> described, List<String> problemsOfFiles, HostFiles host) {
        Map<String, List<String>> refused = new LinkedHashMap<>();
        int bytes = 0;
        for (var device : described) {
            bytes += device.name().length() + ENTRY_BYTES;
            var problem = bytes > MAX_NAMES_BYTES
                    ? Optional.of("this node has too many devices")
                    : device.problem()
                            .or(() -> device.common().and(device.own()).lack(host));
            problem.ifPresentOrElse(
                    why -> refused.computeIfAbsent(device.file() + ": " + why, _ -> new ArrayList<>())
                            .add(device.name()),
                    () -> usable.put(device.name(), device));
        }
        var all = new ArrayList<>(problemsOfFiles);
        refused.forEach((why, names) -> all.add("device " + some(names) + " cannot be used (" + why + "). " + REMEDY));
        this.problems = List.copyOf(all);
        this.devices = distinct(usable.values());
    }

    private static String some(List<String> names) {
        return names.getFirst() + (names.size() > 1 ? " (and " + (names.size() - 1) + " more)" : "");
    }

    /** What makes two names of a class one device: their device files, or all their edits if they have none. */
    private record Identity(String deviceClass, Set<?> parts) {
        static Identity of(CdiDevice device) {
            var files = device.own().files();
            return new Identity(
                    DeviceNames.classOf(DeviceNames.kind(device.name())),
                    files.isEmpty()
                            ? Set.of(device.own())
                            : files.stream().map(DeviceEdits.File::hostPath).collect(Collectors.toSet()));
        }

        boolean includes(Identity other) {
            return !equals(other) && deviceClass.equals(other.deviceClass) && parts.containsAll(other.parts);
        }
    }

    private static List<NodeDevice> distinct(Collection<CdiDevice> usable) {
        Map<Identity, List<String>> names = usable.stream()
                .collect(Collectors.groupingBy(
                        Identity::of, LinkedHashMap::new, Collectors.mapping(CdiDevice::name, Collectors.toList())));
        return names.entrySet().stream()
                .map(entry -> {
                    var sorted = entry.getValue().stream().sorted(LASTING_FIRST).toList();
                    boolean allOfSeveral = isAll(sorted.getFirst())
                            && usable.stream()
                                    .anyMatch(other -> !sorted.contains(other.name())
                                            && DeviceNames.kind(other.name())
                                                    .equals(DeviceNames.kind(sorted.getFirst())));
                    return NodeDevice.newBuilder()
                            .addAllNames(sorted)
                            .setGroup(allOfSeveral || names.keySet().stream().anyMatch(entry.getKey()::includes))
                            .build();
                })
                .toList();
    }

    private static boolean isAll(String name) {
        return DeviceNames.id(name).equals(DeviceNames.ALL);
    }

    List<NodeDevice> devices() {
        return devices;
    }

    List<String> problems() {
        return problems;
    }

    /** The edits for a request; empty if it cannot be met. */
    Optional<DeviceEdits> edits(DeviceRequest request) {
        return DeviceRequests.select(request, devices)
                .map(names -> usable.values().stream()
                        .filter(device -> names.contains(device.name()))
                        .map(device -> device.common().and(device.own()))
                        .reduce(DeviceEdits.NONE, DeviceEdits::and));
    }
}

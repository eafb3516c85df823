package dev.muster.worker.device;

import com.google.protobuf.ByteString;
import dev.muster.api.DeviceRequest;
import dev.muster.api.NodeDescription;
import dev.muster.api.NodeProblem;
import dev.muster.api.container.DeviceNames;
import dev.muster.api.container.DeviceRequests;
import dev.muster.api.text.ShownText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The directories with this host's CDI files. Each call reads them again, so it never answers from a file that has been
 * replaced; only a changed file is parsed. Thread-safe.
 */
public final class CdiDirectories {
    public static final List<Path> DEFAULT = List.of(Path.of("/etc/cdi"), Path.of("/var/run/cdi"));

    private static final Logger LOG = System.getLogger(CdiDirectories.class.getName());

    /** NVIDIA's file for eight GPUs has about 40 KiB. */
    private static final int MAX_FILE_BYTES = 1 << 20;

    private static final int MAX_FILES = 64;
    private static final int MAX_PROBLEMS = 5;
    private static final int MAX_PROBLEM_LENGTH = 600;

    private final List<Path> directories;
    private Map<Path, Parsed> parsed = Map.of();
    private List<String> logged = List.of();

    private record Parsed(ByteString content, List<CdiDevice> devices) {}

    /** @param directories a later one wins if both describe a device */
    public CdiDirectories(List<Path> directories) {
        this.directories = List.copyOf(directories);
    }

    /**
     * The part of the node's description that is about devices.
     *
     * @param inUse what the node's tasks have asked for
     */
    public synchronized NodeDescription describe(List<DeviceRequest> inUse) {
        var catalog = read();
        var problems = new ArrayList<>(catalog.problems());
        var lost = DeviceRequests.unmet(inUse, catalog.devices());
        if (problems.isEmpty() && !lost.isEmpty()) {
            problems.add("tasks use " + DeviceRequests.text(lost.getFirst()) + ", but " + noFile()
                    + " any more. They keep running, but cannot be replaced here until the file is back");
        }
        var shown = problems.stream()
                .limit(MAX_PROBLEMS)
                .map(CdiDirectories::shortened)
                .toList();
        shown.stream()
                .filter(problem -> !logged.contains(problem))
                .forEach(problem -> LOG.log(Logger.Level.WARNING, "{0}", problem));
        logged = shown;
        var description = NodeDescription.newBuilder().addAllDevices(catalog.devices());
        shown.forEach(
                problem -> description.addProblems(NodeProblem.newBuilder().setMessage(problem)));
        catalog.devices().stream()
                .filter(device -> !device.getGroup())
                .forEach(device ->
                        description.getResourcesBuilder().addGeneric(DeviceNames.resource(device.getNames(0))));
        return description.build();
    }

    /** As one line, whatever the file had. Keeps the end, which has the remedy. */
    private static String shortened(String text) {
        int half = MAX_PROBLEM_LENGTH / 2;
        return ShownText.line(
                text.length() <= MAX_PROBLEM_LENGTH
                        ? text
                        : text.substring(0, half) + "…" + text.substring(text.length() - half));
    }

    private String noFile() {
        return "no CDI file in " + directories.stream().map(Path::toString).collect(Collectors.joining(" or "))
                + " describes that";
    }

    /** The edits for a container. Throws {@link DeviceFailure} unless it gets everything that it asks for. */
    public DeviceEdits edits(List<DeviceRequest> requests) {
        if (requests.isEmpty()) {
            return DeviceEdits.NONE;
        }
        var catalog = read();
        return requests.stream()
                .map(request -> catalog.edits(request).orElseThrow(() -> missing(request, catalog)))
                .reduce(DeviceEdits.NONE, DeviceEdits::and);
    }

    /** See {@link DeviceRequests#warning}. */
    public Optional<String> warning(List<DeviceRequest> requests) {
        return requests.isEmpty() ? Optional.empty() : DeviceRequests.warning(requests, List.of(), read().devices());
    }

    private DeviceFailure missing(DeviceRequest request, DeviceCatalog catalog) {
        long single =
                catalog.devices().stream().filter(device -> !device.getGroup()).count();
        if (request.getCount() > single && single > 0 && catalog.problems().isEmpty()) {
            return new DeviceFailure("this node does not have " + DeviceRequests.text(request)
                    + ": its CDI files describe only " + single);
        }
        String others = catalog.devices().stream()
                .flatMap(device -> device.getNamesList().stream())
                .collect(Collectors.joining(", "));
        String why = catalog.problems().isEmpty()
                ? noFile()
                        + (others.isEmpty()
                                ? ". Generate one, for example with `nvidia-ctk cdi generate`"
                                : ". There are " + others)
                : catalog.problems().getFirst();
        return new DeviceFailure(shortened("this node does not have " + DeviceRequests.text(request) + ": " + why));
    }

    private synchronized DeviceCatalog read() {
        Map<String, CdiDevice> described = new LinkedHashMap<>();
        Map<Path, Parsed> now = new HashMap<>();
        var problems = new ArrayList<String>();
        for (Path directory : directories) {
            Map<String, CdiDevice> here = new LinkedHashMap<>();
            for (Path file : files(directory, problems)) {
                try {
                    var content = parse(file);
                    now.put(file, content);
                    content.devices().forEach(device -> here.merge(device.name(), device, CdiDirectories::conflict));
                } catch (IOException | DeviceFailure e) {
                    String why = e instanceof DeviceFailure ? e.getMessage() : e.toString();
                    problems.add("the devices in " + file + " cannot be used: " + why + ". " + DeviceCatalog.REMEDY);
                }
            }
            described.putAll(here);
        }
        parsed = now;
        return new DeviceCatalog(described.values(), problems, new HostFiles());
    }

    private static CdiDevice conflict(CdiDevice first, CdiDevice second) {
        return first.own().equals(second.own()) && first.common().equals(second.common())
                ? first
                : new CdiDevice(
                        first.name(),
                        first.file(),
                        first.common(),
                        first.own(),
                        Optional.of("it is described differently in " + second.file()));
    }

    private static List<Path> files(Path directory, List<String> problems) {
        try (var entries = Files.list(directory)) {
            var files = entries.filter(
                            file -> file.toString().matches(".*[.](json|ya?ml)") && Files.isRegularFile(file))
                    .sorted()
                    .toList();
            if (files.size() > MAX_FILES) {
                problems.add("only the first " + MAX_FILES + " CDI files in " + directory + " are read: remove some");
            }
            return files.stream().limit(MAX_FILES).toList();
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException | UncheckedIOException e) {
            problems.add("the CDI files in " + directory + " cannot be listed: " + e);
            return List.of();
        }
    }

    private Parsed parse(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
            if (bytes.length > MAX_FILE_BYTES) {
                throw new DeviceFailure("it is larger than 1 MiB");
            }
            var content = ByteString.copyFrom(bytes);
            var known = parsed.get(file);
            return known != null && known.content().equals(content)
                    ? known
                    : new Parsed(content, CdiFile.parse(file, bytes));
        }
    }
}

package dev.muster.worker.migration;

import dev.muster.api.HostContainer;
import dev.muster.api.container.MountRules;
import dev.muster.worker.mount.MountTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the kernel shows of a container that runs, and Docker does not. Only names and numbers are read. */
record ContainerProcess(long pid, Instant started) {
    /** Every container has these, or makes them itself. */
    private static final Pattern USUAL_DEVICE = Pattern.compile(
            "/dev/(console|full|null|ptmx|random|tty|urandom|zero|fuse|net/tun|(pts|shm|mqueue)(/.*)?)");

    /** What an entrypoint writes into {@code /etc} in this time, it writes again at the next start. */
    private static final Duration START = Duration.ofMinutes(1);

    private static final int MAX_NAMES = 4;

    private static final int S_IFMT = 0170000;
    private static final int S_IFCHR = 0020000;
    private static final int S_IFBLK = 0060000;
    private static final int S_IFREG = 0100000;

    private interface Test {
        boolean accepts(Path file, String inContainer) throws IOException;
    }

    /** Adds nothing more once the process has ended. */
    void describe(HostContainer.Builder container) throws IOException {
        var proc = Path.of("/proc/" + pid);
        try {
            Files.readAllLines(proc.resolve("limits")).stream()
                    .filter(line -> line.matches("Max open files +\\d+ .*"))
                    .forEach(line -> container.setOpenFilesLimit(Long.parseLong(line.split(" +", -1)[3])));
            container.setOpenFiles(ProcessHandle.of(pid).stream()
                    .flatMap(first -> Stream.concat(Stream.of(first), first.descendants()))
                    .mapToLong(one ->
                            entries(Path.of("/proc/" + one.pid() + "/fd")).size())
                    .max()
                    .orElse(0));
            container.addAllDevices(find(
                    proc.resolve("root"),
                    "dev",
                    USUAL_DEVICE,
                    (file, _) -> List.of(S_IFCHR, S_IFBLK).contains(type(file))));
            var upper = MountTable.upperDirectory(pid).filter(Files::isDirectory);
            container.setOwnFilesUnknown(upper.isEmpty());
            if (upper.isPresent()) {
                container.addAllOwnFiles(find(upper.get(), "", MountRules.TEMPORARY, this::isOwnFile));
            }
        } catch (NoSuchFileException _) {
            // The swarm starts another container, without these.
        }
    }

    private boolean isOwnFile(Path file, String inContainer) throws IOException {
        return type(file) == S_IFREG
                && Files.size(file) > 0
                && !(inContainer.startsWith("/etc/")
                        && Files.getLastModifiedTime(file).toInstant().isBefore(started.plus(START)));
    }

    private static int type(Path file) throws IOException {
        return (Integer) Files.getAttribute(file, "unix:mode", LinkOption.NOFOLLOW_LINKS) & S_IFMT;
    }

    /** The first few paths, as the container sees them. Files may come and go meanwhile. */
    private static List<String> find(Path root, String directory, Pattern skipped, Test test) throws IOException {
        var found = new ArrayList<String>();
        var open = new ArrayDeque<>(entries(root.resolve(directory)));
        while (!open.isEmpty() && found.size() < MAX_NAMES) {
            var file = open.removeFirst();
            var path = "/" + root.relativize(file);
            if (skipped.matcher(path).matches()) {
                continue;
            }
            try {
                if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
                    open.addAll(entries(file));
                } else if (test.accepts(file, path)) {
                    found.add(path);
                }
            } catch (NoSuchFileException _) {
                // It was a temporary one.
            }
        }
        return found;
    }

    private static List<Path> entries(Path directory) {
        try (var entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (IOException | UncheckedIOException _) {
            return List.of();
        }
    }
}

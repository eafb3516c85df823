package dev.muster.worker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Finds the processes that have sockets of the host. It searches only when it meets a new socket. Not thread-safe. */
final class SocketOwners {
    /** Servers open their listeners early, and may have very many connections. */
    private static final int MAX_DESCRIPTORS = 256;

    private final Path proc;

    /** By inode; an empty name: not found. */
    private final Map<String, String> known = new HashMap<>();

    SocketOwners(Path proc) {
        this.proc = proc;
    }

    /** The names of the processes, by the inodes of their sockets. */
    Map<String, String> of(Set<String> inodes) {
        known.keySet().retainAll(inodes);
        if (known.size() < inodes.size()) {
            inodes.forEach(inode -> known.putIfAbsent(inode, ""));
            var network = target(proc.resolve("self/ns/net"));
            try (var processes = Files.newDirectoryStream(proc, "[0-9]*")) {
                for (var process : processes) {
                    if (target(process.resolve("ns/net")).equals(network)) {
                        search(process);
                    }
                }
            } catch (IOException | DirectoryIteratorException _) {
                // The names only improve a message.
            }
        }
        return Map.copyOf(known);
    }

    private void search(Path process) {
        try (var descriptors = Files.list(process.resolve("fd"))) {
            var name = Files.readString(process.resolve("comm"), StandardCharsets.ISO_8859_1)
                    .replaceAll("[^ -~]", "");
            for (var descriptor : descriptors.limit(MAX_DESCRIPTORS).toList()) {
                var target = target(descriptor);
                if (target.startsWith("socket:[")) {
                    known.replace(target.substring("socket:[".length(), target.length() - 1), "", name);
                }
            }
        } catch (IOException | UncheckedIOException _) {
            // The process has ended.
        }
    }

    /** Empty if the link has gone. */
    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException _) {
            return "";
        }
    }
}

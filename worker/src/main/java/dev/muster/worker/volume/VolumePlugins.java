package dev.muster.worker.volume;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the volume plugins of this host as Docker does: by {@code NAME.sock}, or by {@code NAME.spec} with an address,
 * in one of the directories or in its subdirectory {@code NAME}. Thread-safe.
 */
public final class VolumePlugins implements AutoCloseable {
    /** Where Docker looks. */
    public static final List<Path> DIRECTORIES =
            List.of(Path.of("/run/docker/plugins"), Path.of("/etc/docker/plugins"), Path.of("/usr/lib/docker/plugins"));

    /** Docker's limit: a plugin may have to create and attach a disk in a cloud. */
    public static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{0,127}");
    private static final Pattern SPEC = Pattern.compile("unix://(/[^\\x00]+)|(?:tcp|http)://(.+):(\\d{1,5})/?");
    private static final int MAX_PLUGINS = 64;

    /** Short beside the time that a service takes to start; a pass costs one connection for each plugin. */
    private static final Duration PERIOD = Duration.ofSeconds(2);

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("volume-plugins").factory());

    private final List<Path> directories;
    private final Duration timeout;

    /** The plugins that have answered the handshake, and whether they are for volumes. */
    private final Map<String, Boolean> activated = new ConcurrentHashMap<>();

    private final Set<String> probing = ConcurrentHashMap.newKeySet();

    public VolumePlugins(List<Path> directories, Duration timeout) {
        this.directories = List.copyOf(directories);
        this.timeout = timeout;
    }

    /** The sorted names of the volume plugins that were running when last probed. Never waits. */
    public List<String> names() {
        return activated.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Tends the plugins of these volumes until it is closed. */
    public void watch(LocalVolumes volumes) {
        var _ = timer.scheduleWithFixedDelay(volumes::tendPlugins, 0, PERIOD.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        timer.shutdown();
    }

    /** Begins to look which plugins run, each on a thread of its own. */
    void probe() {
        var names = new TreeSet<>(activated.keySet());
        for (var directory : directories) {
            var files = directory.toFile().list();
            Stream.of(files == null ? new String[0] : files)
                    .limit(MAX_PLUGINS)
                    .forEach(file -> names.add(file.replaceFirst("[.](sock|spec)$", "")));
        }
        for (var name : names) {
            if (probing.add(name)) {
                Thread.ofVirtual().name("probe-" + name).start(() -> probe(name));
            }
        }
    }

    private void probe(String name) {
        try {
            find(name).filter(VolumePlugin::listens).ifPresentOrElse(this::isForVolumes, () -> activated.remove(name));
        } catch (VolumeFailure _) {
            activated.remove(name);
        } finally {
            probing.remove(name);
        }
    }

    private boolean isForVolumes(VolumePlugin plugin) {
        var known = activated.get(plugin.name());
        boolean forVolumes = known == null ? plugin.activate() : known;
        activated.put(plugin.name(), forVolumes);
        return forVolumes;
    }

    VolumePlugin driver(String name) {
        return find(name)
                .filter(this::isForVolumes)
                .orElseThrow(() -> new VolumeFailure(
                        VolumeFailure.Kind.NOT_FOUND,
                        "volume plugin \"" + name
                                + "\" not found: start it on this node, with its socket or .spec file in one of "
                                + directories));
    }

    private Optional<VolumePlugin> find(String name) {
        if (!NAME.matcher(name).matches() || name.equals(Volume.DRIVER)) {
            return Optional.empty();
        }
        return directories.stream()
                .flatMap(directory -> Stream.of(directory, directory.resolve(name)))
                .flatMap(directory -> address(directory, name).stream())
                .findFirst()
                .map(address -> new VolumePlugin(name, address, timeout));
    }

    private static Optional<SocketAddress> address(Path directory, String name) {
        var socket = directory.resolve(name + ".sock");
        var file = directory.resolve(name + ".spec");
        if (Files.exists(socket)) {
            return Optional.of(UnixDomainSocketAddress.of(socket));
        }
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            var spec = SPEC.matcher(Files.readString(file).strip());
            if (!spec.matches() || (spec.group(3) != null && Integer.parseInt(spec.group(3)) > 0xFFFF)) {
                throw new IOException("it must have one address, unix:///PATH or tcp://HOST:PORT");
            }
            return Optional.of(
                    spec.group(1) != null
                            ? UnixDomainSocketAddress.of(spec.group(1))
                            : InetSocketAddress.createUnresolved(spec.group(2), Integer.parseInt(spec.group(3))));
        } catch (IOException e) {
            throw new VolumeFailure(VolumeFailure.Kind.UNSUPPORTED, "cannot use " + file + ": " + e.getMessage(), e);
        }
    }

    /** Whether the plugin of that name says that each host has its own volumes. */
    public boolean isOfOneHost(String name) {
        return driver(name).isOfOneHost();
    }
}

package dev.muster.worker.route;

import dev.muster.api.ProxySettings;
import dev.muster.api.VirtualHost;
import dev.muster.host.AtomicFiles;
import dev.muster.worker.mount.Mounts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** HAProxy's directory: a tmpfs that only root can read, and that outlives the daemon. One thread. */
record ProxyFiles(Path directory) {
    private static final String SERVED = "served";

    boolean exist() {
        return Files.exists(directory);
    }

    /** Writes the files for a start, and deletes the keys that it does not need. */
    void write(Map<String, String> files) throws IOException {
        var jail = directory.resolve("jail");
        if (!Files.exists(jail) || !Mounts.onTmpfs(jail)) {
            Mounts.mountSecretTmpfs("muster-proxy", Files.createDirectories(directory), "size=512m");
            Files.setPosixFilePermissions(Files.createDirectory(jail), PosixFilePermissions.fromString("rwx--x--x"));
        }
        try (var keys = Files.newDirectoryStream(directory, "*.pem")) {
            for (var key : keys) {
                Files.delete(key);
            }
        }
        for (var file : files.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
    }

    /** Keeps what HAProxy serves, for a later daemon that may find no manager. */
    void save(Routes routes) throws IOException {
        var out = new ByteArrayOutputStream();
        routes.settings().writeDelimitedTo(out);
        for (var host : routes.hosts().values()) {
            host.writeDelimitedTo(out);
        }
        AtomicFiles.replaceWithoutSync(directory.resolve(SERVED), out.toByteArray());
    }

    Optional<Routes> saved() throws IOException {
        if (!Files.exists(directory.resolve(SERVED))) {
            return Optional.empty();
        }
        var in = new ByteArrayInputStream(Files.readAllBytes(directory.resolve(SERVED)));
        var settings = Optional.ofNullable(ProxySettings.parseDelimitedFrom(in));
        var hosts = new TreeMap<String, VirtualHost>();
        while (in.available() > 0) {
            var host = VirtualHost.parseDelimitedFrom(in);
            hosts.put(host.getName(), host);
        }
        return settings.map(found -> new Routes(found, hosts));
    }

    void remove() throws IOException {
        Mounts.unmountAll(directory);
        Files.deleteIfExists(directory);
    }
}

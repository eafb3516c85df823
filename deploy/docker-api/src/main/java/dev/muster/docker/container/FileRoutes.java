package dev.muster.docker.container;

import dev.muster.docker.request.DockerJson;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.DockerRouter;
import dev.muster.http.HttpFailure;
import dev.muster.tar.Compression;
import dev.muster.tar.TarWriter;
import dev.muster.worker.container.ContainerFailure;
import dev.muster.worker.container.ContainerFailure.Kind;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.TaskContainer;
import dev.muster.worker.files.ImageDifference;
import dev.muster.worker.files.Place;
import dev.muster.worker.files.TreeReader;
import dev.muster.worker.files.TreeWriter;
import dev.muster.worker.mount.IdRange;
import dev.muster.worker.mount.MountFailure;
import dev.muster.worker.mount.MountTable;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The files of a container, as archives.
 *
 * @param pid the id of a process that sees the files
 */
record FileRoutes(Containers containers, TaskContainer container, int pid) {
    private static final String ARCHIVE = "application/x-tar";
    private static final String STATUS = "X-Docker-Container-Path-Stat";
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int MAX_PADDING_BYTES = 1 << 20;

    /** One of the methods below. */
    interface Route {
        void answer(FileRoutes files, DockerRequest request) throws IOException;
    }

    static DockerRouter.Action of(Containers containers, Route route) {
        return request -> containers.withFiles(
                request.id(), (container, pid) -> route.answer(new FileRoutes(containers, container, pid), request));
    }

    private Path root() {
        return Path.of("/proc/" + pid + "/root");
    }

    private static String path(DockerRequest request) {
        var path = request.query("path");
        if (path.isEmpty()) {
            throw new HttpFailure(400, "bad parameter: 'path' cannot be empty");
        }
        return path.startsWith("/") ? path : "/" + path;
    }

    /** Adds the file's status to the response, because clients read it before the content. */
    private Place found(DockerRequest request, String path) throws IOException {
        var place = Place.find(root(), path)
                .orElseThrow(() -> new ContainerFailure(
                        Kind.NOT_FOUND, "Could not find the file " + path + " in container " + container.id()));
        var status = place.status().orElseThrow();
        var json = DockerJson.object()
                .put("name", name(path))
                .put("size", status.size())
                .put("mode", status.goMode())
                .put("mtime", status.modified().toString())
                .put("linkTarget", place.name().equals(".") ? "" : Place.target(root(), path));
        request.exchange().responseHeader(STATUS, Base64.getEncoder().encodeToString(DockerJson.bytes(json)));
        return place;
    }

    /** The last element of a path; {@code .} if the path ends with that. */
    private static String name(String path) {
        if (path.endsWith("/.")) {
            return ".";
        }
        var name = Path.of(path).getFileName();
        return name == null ? "/" : name.toString();
    }

    void status(DockerRequest request) throws IOException {
        try (var _ = found(request, path(request))) {
            request.exchange().respond(200);
        }
    }

    void read(DockerRequest request) throws IOException {
        var path = path(request);
        try (var place = found(request, path)) {
            var name = name(path);
            send(request, place, name.equals("/") ? "." : name, Path.of(path), Set.of(), "archive-path");
        }
    }

    void export(DockerRequest request) throws IOException {
        try (var root = Place.find(root(), "/").orElseThrow()) {
            send(request, root, "", Path.of("/"), MountTable.pointsOf(pid), "export");
        }
    }

    /** A failure leaves the response without its end, so that no client takes a part for the whole archive. */
    private void send(DockerRequest request, Place place, String entry, Path inside, Set<Path> mounted, String event)
            throws IOException {
        var out = new BufferedOutputStream(request.exchange().stream(200, ARCHIVE), BUFFER_BYTES);
        var writer = new TarWriter(out);
        new TreeReader(writer, mounted, IdRange.ofProcess(pid)).add(place, entry, inside);
        writer.end();
        containers.events(container).publish(event);
        out.close();
    }

    void write(DockerRequest request) throws IOException {
        var path = path(request);
        try (var _ = Place.find(root(), path + "/.")
                        .orElseThrow(() -> new ContainerFailure(
                                Kind.NOT_FOUND,
                                "Could not find the directory " + path + " in container " + container.id()));
                // Clients may compress what they send.
                var archive = new BufferedInputStream(
                        Compression.uncompressed(request.exchange().body()), BUFFER_BYTES)) {
            new TreeWriter(
                            root(),
                            path,
                            request.isOn("copyUIDGID") && hasUser() ? Optional.of(user()) : Optional.empty(),
                            IdRange.ofProcess(pid))
                    .write(archive);
            // The compression's checksum follows the archive's padding.
            var _ = archive.readNBytes(MAX_PADDING_BYTES);
            containers.events(container).publish("extract-to-dir");
            request.exchange().respond(200);
        } catch (MountFailure e) {
            throw new ContainerFailure(Kind.INVALID, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            var reason = switch (e) {
                case NoSuchFileException _ -> "no file can be created there";
                case AccessDeniedException _ -> "permission denied";
                case FileSystemException file ->
                    Objects.requireNonNullElse(file.getReason(), "a conflicting file already exists");
                default -> Objects.requireNonNullElse(e.getMessage(), "the archive is incomplete");
            };
            // The JDK passes on EROFS only as text.
            throw new ContainerFailure(
                    reason.contains("Read-only") ? Kind.FORBIDDEN : Kind.INVALID,
                    "cannot write into " + path + " of container " + container.id() + ": " + reason);
        }
    }

    /** Without one, the copies keep the owners that the archive names, as in Docker. */
    private boolean hasUser() {
        return !EffectiveSpec.config(container).getContainer().getUser().isEmpty();
    }

    /** The user that the container's first process runs as. */
    private TreeWriter.Owner user() throws IOException {
        int uid = 0;
        int gid = 0;
        for (var line : Files.readAllLines(Path.of("/proc/" + pid + "/status"))) {
            var words = line.split("\\s+", 3);
            if (words[0].equals("Uid:")) {
                uid = Integer.parseInt(words[1]);
            } else if (words[0].equals("Gid:")) {
                gid = Integer.parseInt(words[1]);
            }
        }
        return new TreeWriter.Owner(uid, gid);
    }

    void changes(DockerRequest request) throws IOException {
        var json = DockerJson.array();
        for (var change :
                ImageDifference.of(containers.node().runtime().disk(container.id()), MountTable.pointsOf(pid))) {
            json.addObject().put("Path", change.path().toString()).put("Kind", number(change.kind()));
        }
        request.respond(json);
    }

    private static int number(ImageDifference.Kind kind) {
        return switch (kind) {
            case MODIFIED -> 0;
            case ADDED -> 1;
            case DELETED -> 2;
        };
    }
}

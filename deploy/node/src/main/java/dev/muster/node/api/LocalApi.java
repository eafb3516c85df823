package dev.muster.node.api;

import dev.muster.api.call.NodeCalls;
import dev.muster.docker.request.VersionNegotiation;
import dev.muster.host.AtomicFiles;
import dev.muster.http.Handler;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpServer;
import dev.muster.http.Router;
import dev.muster.http.RpcRoutes;
import dev.muster.node.host.DaemonOptions;
import dev.muster.node.host.Host;
import dev.muster.node.member.ClusterPart;
import dev.muster.node.metrics.MetricsRoutes;
import dev.muster.worker.container.SocketMounts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The API on this host's own socket, for root and one group. The socket opens before any container starts, because containers may
 * mount it. Requests wait until the daemon is ready.
 */
public final class LocalApi implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(LocalApi.class.getName());

    private final CompletableFuture<Handler> ready = new CompletableFuture<>();
    private final HttpServer http = new HttpServer(exchange -> ready.join().handle(exchange));

    private LocalApi() {}

    /** Opens the socket, with a link for Docker's clients beside it. */
    public static LocalApi open(DaemonOptions options) {
        LocalApi api = new LocalApi();
        Path socket = options.socketPath();
        try {
            Files.createDirectories(options.runDir, AtomicFiles.mode("rwx--x--x"));
            var group = group(options);
            if (group.isPresent()) {
                // Systemd closes the directory at each start. What is in it has permissions of its own.
                var permissions = Files.getPosixFilePermissions(options.runDir);
                permissions.addAll(PosixFilePermissions.fromString("-----x--x"));
                Files.setPosixFilePermissions(options.runDir, permissions);
            }
            api.http.listen(socket, group);
            Path docker = socket.resolveSibling("docker.sock");
            Files.deleteIfExists(docker);
            Files.createSymbolicLink(docker, socket.getFileName());
            for (Path link : options.socketLinks) {
                link(link.toAbsolutePath(), socket.toRealPath());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot prepare " + socket + ": " + e.getMessage(), e);
        }
        return api;
    }

    /** Only a group that the operator has named must exist. */
    private static Optional<GroupPrincipal> group(DaemonOptions options) throws IOException {
        if (options.group == null && !options.replaceDocker) {
            return Optional.empty();
        }
        String name = Objects.requireNonNullElse(options.group, "docker");
        try {
            return Optional.of(
                    FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByGroupName(name));
        } catch (UserPrincipalNotFoundException e) {
            String problem = "the group " + name + " does not exist: create it with 'groupadd --system " + name + "'";
            if (options.group != null) {
                throw new IOException(problem, e);
            }
            LOG.log(System.Logger.Level.WARNING, "only root can use the socket, because " + problem);
            return Optional.empty();
        }
    }

    /**
     * Gives running containers the new socket, and begins to answer.
     *
     * @param remote the reason why the API is not served over TCP; empty if there is none
     * @param dashboard only this socket hands out links to it
     * @param metrics served to root, who may read everything here anyway
     */
    public void serve(
            Host host, ClusterPart part, Supplier<String> remote, DashboardSite dashboard, MetricsRoutes metrics) {
        Supplier<String> problem = () -> remote.get().isEmpty() ? dashboard.problem() : remote.get();
        Router routes = ApiRoutes.of(ApiRoutes.access(_ -> HttpCaller.ROOT, host, part), host, part, problem);
        new RpcRoutes(routes).unary(NodeCalls.dashboard(), _ -> dashboard.link());
        metrics.addTo(routes);
        UploadedBackup.forget(host.options().dataDir);
        Path socket = host.options().socketPath();
        SocketMounts.renew(host.worker().containers(), socket);
        http.raisePriority();
        ready.complete(new VersionNegotiation(routes, host.build().version()));
        LOG.log(
                System.Logger.Level.INFO,
                "musterd {0} listens on {1}",
                host.build().version(),
                socket);
    }

    /**
     * Replaces a link, but never another daemon's socket. The link is relative, so that it also works in a container
     * that has mounted its directory at another path.
     */
    private static void link(Path link, Path socket) throws IOException {
        if (Files.exists(link) && !Files.isSameFile(link, socket)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} belongs to another program, and does not point to this daemon: stop that program, remove the"
                            + " file and restart musterd",
                    link);
            return;
        }
        if (!Files.exists(link) || Files.isSymbolicLink(link)) {
            Files.deleteIfExists(link);
            Path directory = Files.createDirectories(link.getParent()).toRealPath();
            Files.createSymbolicLink(link, directory.relativize(socket));
        }
    }

    @Override
    public void close() {
        http.close();
    }
}

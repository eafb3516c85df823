package dev.muster.docker.container;

import dev.muster.docker.request.DockerJson;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.DockerRouter;
import dev.muster.http.Exchange;
import dev.muster.http.Handler;
import dev.muster.http.Route;
import dev.muster.http.Router;
import dev.muster.manager.control.gate.Gate;
import dev.muster.net.repair.OverlayException;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;
import dev.muster.worker.container.ContainerFailure;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.ProcessTable;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.journal.JournalFailure;
import dev.muster.worker.log.LogFailure;
import dev.muster.worker.mount.MountFailure;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.task.TaskFailure;
import dev.muster.worker.usage.HostUsage;
import dev.muster.worker.volume.VolumeFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Handles the requests of Docker clients for the containers of this node. A request must have its caller. It
 * passes a gate here too, because it may be relayed by a manager. Any thread.
 */
public final class ContainerApi implements Handler {
    /** The path prefix with {id}, which every route except the list has. */
    public static final String CONTAINER = "/containers/{id}";

    private final Router router = new Router(new Gate(Exchange::caller));

    public ContainerApi(Containers containers, Path dataDir) {
        this(containers, new HostUsage(Path.of("/proc"), dataDir));
    }

    /** @param host provides the host's total resources */
    public ContainerApi(Containers containers, HostUsage host) {
        var routes = new DockerRouter(router, ContainerApi::status);
        var lifecycle = new LifecycleRoutes(containers);
        var logs = new LogRoute(containers);
        var stats = new StatsRoute(containers, host);
        routes.add("GET", "/containers/json", Rule.view(ObjectType.CONTAINER), new ListRoute(containers)::list);
        routes.add(
                "GET",
                CONTAINER + "/json",
                Rule.of(UserRole.VIEWER, "ShowValues", ObjectType.CONTAINER).recording(Recorded.CONTAINER_VALUES),
                request -> inspect(containers, request));
        routes.add("GET", CONTAINER + "/logs", Rule.view(ObjectType.CONTAINER), logs::logs);
        routes.add("POST", CONTAINER + "/attach", action("AttachContainer"), new AttachRoute(containers)::attach);
        routes.add("GET", CONTAINER + "/top", operating("TopContainer"), request -> top(containers, request));
        routes.add("GET", CONTAINER + "/stats", Rule.view(ObjectType.CONTAINER), stats::stats);
        routes.add(
                "POST", CONTAINER + "/wait", operating("WaitContainer").recording(Recorded.NOTHING), lifecycle::await);
        routes.add("POST", CONTAINER + "/kill", action("KillContainer"), lifecycle::kill);
        routes.add("POST", CONTAINER + "/stop", action("StopContainer"), lifecycle::stop);
        routes.add("POST", CONTAINER + "/restart", action("RestartContainer"), lifecycle::restart);
        routes.add("POST", CONTAINER + "/pause", action("PauseContainer"), lifecycle::pause);
        routes.add("POST", CONTAINER + "/unpause", action("UnpauseContainer"), lifecycle::unpause);
        routes.add(
                "POST",
                CONTAINER + "/resize",
                operating("ResizeContainer").recording(Recorded.NOTHING),
                lifecycle::resize);
        routes.add("POST", CONTAINER + "/start", action("StartContainer"), lifecycle::start);
        routes.add("POST", CONTAINER + "/rename", action("RenameContainer"), lifecycle::rename);
        routes.add("DELETE", CONTAINER, action("RemoveContainer"), lifecycle::remove);
        routes.add("DELETE", CONTAINER + "/{alias}", action("RemoveLink"), lifecycle::removeLink);
        routes.add(
                "HEAD",
                CONTAINER + "/archive",
                operating("ArchiveContainer"),
                FileRoutes.of(containers, FileRoutes::status));
        routes.add(
                "GET",
                CONTAINER + "/archive",
                action("CopyFromContainer"),
                FileRoutes.of(containers, FileRoutes::read));
        routes.add(
                "PUT", CONTAINER + "/archive", action("CopyToContainer"), FileRoutes.of(containers, FileRoutes::write));
        routes.add(
                "GET", CONTAINER + "/export", action("ExportContainer"), FileRoutes.of(containers, FileRoutes::export));
        routes.add(
                "GET",
                CONTAINER + "/changes",
                Rule.view(ObjectType.CONTAINER),
                FileRoutes.of(containers, FileRoutes::changes));
    }

    /** Only operators look into containers: processes reveal their environment, and files may be secret. */
    static Rule operating(String action) {
        return Rule.of(UserRole.OPERATOR, action, ObjectType.CONTAINER);
    }

    private static Rule action(String action) {
        return operating(action).recording(Recorded.CONTAINER_ACTION);
    }

    List<Route> routes() {
        return router.routes();
    }

    @Override
    public void handle(Exchange exchange) throws IOException {
        router.handle(exchange);
    }

    /** The status with which Docker's API reports a failure. Throws one that is not expected. */
    static int status(RuntimeException failure) {
        return switch (failure) {
            case ContainerFailure e -> status(e.kind());
            case RuntimeFailure e -> e.temporary() ? 503 : e.kind() == RuntimeFailure.Kind.INVALID ? 400 : 500;
            case ImageFailure e -> e.kind() == ImageFailure.Kind.NOT_FOUND ? 404 : 400;
            case TaskFailure _, OverlayException _, VolumeFailure _, MountFailure _, JournalFailure _ ->
                TaskFailure.of(failure).temporary() ? 500 : 400;
            case LogFailure e ->
                e.kind() == LogFailure.Kind.UNSUPPORTED ? 501 : e.kind() == LogFailure.Kind.INVALID ? 400 : 500;
            default -> throw failure;
        };
    }

    private static int status(ContainerFailure.Kind kind) {
        return switch (kind) {
            case NOT_FOUND -> 404;
            case INVALID -> 400;
            case CONFLICT -> 409;
            case FORBIDDEN -> 403;
            case UNSUPPORTED -> 501;
        };
    }

    private static void inspect(Containers containers, DockerRequest request) throws IOException {
        var container = containers.get(request.id());
        var json = new InspectionJson(containers.node(), container, request.isOlderThan("1.45")).json();
        if (request.isOn("size")) {
            SummaryJson.addSize(json, containers, container);
        }
        request.respond(json);
    }

    private static void top(Containers containers, DockerRequest request) throws IOException {
        var container = containers.running(request.id());
        var arguments = request.query("ps_args");
        var pids = new ArrayList<Integer>();
        if (!new LifecycleRoutes(containers)
                .unlessEnded(container, runtime -> pids.addAll(runtime.processes(container.id())))) {
            throw ContainerFailure.notRunning(container);
        }
        var table = ProcessTable.of(arguments.isBlank() ? "-ef" : arguments, pids);
        var json = DockerJson.object();
        var titles = json.putArray("Titles");
        table.titles().forEach(titles::add);
        var processes = json.putArray("Processes");
        table.processes().forEach(words -> words.forEach(processes.addArray()::add));
        request.respond(json);
    }
}

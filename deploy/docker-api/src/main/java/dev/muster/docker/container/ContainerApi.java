package dev.muster.docker.container;

import dev.muster.http.Exchange;
import dev.muster.http.Handler;
import dev.muster.http.HttpFailure;
import dev.muster.http.Route;
import dev.muster.http.Router;
import dev.muster.manager.gate.Gate;
import dev.muster.net.OverlayException;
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
        var life = new LifeRoutes(containers);
        var logs = new LogRoute(containers);
        var stats = new StatsRoute(containers, host);
        add("GET", "/containers/json", Rule.view(ObjectType.CONTAINER), new ListRoute(containers)::list);
        add(
                "GET",
                CONTAINER + "/json",
                Rule.of(UserRole.VIEWER, "ShowValues", ObjectType.CONTAINER).recording(Recorded.CONTAINER_VALUES),
                asked -> inspect(containers, asked));
        add("GET", CONTAINER + "/logs", Rule.view(ObjectType.CONTAINER), logs::logs);
        add("POST", CONTAINER + "/attach", action("AttachContainer"), new AttachRoute(containers)::attach);
        add("GET", CONTAINER + "/top", operating("TopContainer"), asked -> top(containers, asked));
        add("GET", CONTAINER + "/stats", Rule.view(ObjectType.CONTAINER), stats::stats);
        add("POST", CONTAINER + "/wait", operating("WaitContainer").recording(Recorded.NOTHING), life::await);
        add("POST", CONTAINER + "/kill", action("KillContainer"), life::kill);
        add("POST", CONTAINER + "/stop", action("StopContainer"), life::stop);
        add("POST", CONTAINER + "/restart", action("RestartContainer"), life::restart);
        add("POST", CONTAINER + "/pause", action("PauseContainer"), life::pause);
        add("POST", CONTAINER + "/unpause", action("UnpauseContainer"), life::unpause);
        add("POST", CONTAINER + "/resize", operating("ResizeContainer").recording(Recorded.NOTHING), life::resize);
        add("POST", CONTAINER + "/start", action("StartContainer"), life::start);
        add("POST", CONTAINER + "/rename", action("RenameContainer"), life::rename);
        add("DELETE", CONTAINER, action("RemoveContainer"), life::remove);
        add(
                "HEAD",
                CONTAINER + "/archive",
                operating("ArchiveContainer"),
                FileRoutes.of(containers, FileRoutes::status));
        add("GET", CONTAINER + "/archive", action("CopyFromContainer"), FileRoutes.of(containers, FileRoutes::read));
        add("PUT", CONTAINER + "/archive", action("CopyToContainer"), FileRoutes.of(containers, FileRoutes::write));
        add("GET", CONTAINER + "/export", action("ExportContainer"), FileRoutes.of(containers, FileRoutes::export));
        add(
                "GET",
                CONTAINER + "/changes",
                Rule.view(ObjectType.CONTAINER),
                FileRoutes.of(containers, FileRoutes::changes));
    }

    /** Answers one kind of request. */
    @FunctionalInterface
    interface Answer {
        void to(ContainerHttpRequest asked) throws IOException, InterruptedException;
    }

    private void add(String method, String pattern, Rule rule, Answer answer) {
        router.add(method, pattern, rule, exchange -> failing(() -> answer.to(new ContainerHttpRequest(exchange))));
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

    /** Something that is done with containers. */
    @FunctionalInterface
    public interface Work {
        void run() throws IOException, InterruptedException;
    }

    /** Runs the work, and reports failures as Docker's API does. */
    public static void failing(Work work) throws IOException {
        try {
            work.run();
        } catch (ContainerFailure e) {
            throw new HttpFailure(status(e.kind()), String.valueOf(e.getMessage()));
        } catch (RuntimeFailure e) {
            throw new HttpFailure(
                    e.temporary() ? 503 : e.kind() == RuntimeFailure.Kind.INVALID ? 400 : 500,
                    String.valueOf(e.getMessage()));
        } catch (ImageFailure e) {
            throw new HttpFailure(e.kind() == ImageFailure.Kind.NOT_FOUND ? 404 : 400, String.valueOf(e.getMessage()));
        } catch (TaskFailure | OverlayException | VolumeFailure | MountFailure | JournalFailure e) {
            throw new HttpFailure(TaskFailure.of(e).temporary() ? 500 : 400, String.valueOf(e.getMessage()));
        } catch (LogFailure e) {
            throw new HttpFailure(
                    e.kind() == LogFailure.Kind.UNSUPPORTED ? 501 : e.kind() == LogFailure.Kind.INVALID ? 400 : 500,
                    String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the client has gone", e);
        }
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

    private static void inspect(Containers containers, ContainerHttpRequest asked) throws IOException {
        var container = containers.get(asked.id());
        var json = new InspectionJson(containers.node(), container, !asked.speaks(45)).json();
        if (asked.is("size")) {
            SummaryJson.addSize(json, containers, container);
        }
        asked.answer(json);
    }

    private static void top(Containers containers, ContainerHttpRequest asked) throws IOException {
        var container = containers.running(asked.id());
        var arguments = asked.text("ps_args");
        var table = ProcessTable.of(
                arguments.isBlank() ? "-ef" : arguments,
                containers.node().runtime().processes(container.id()));
        var json = ContainerHttpRequest.JSON.createObjectNode();
        var titles = json.putArray("Titles");
        table.titles().forEach(titles::add);
        var processes = json.putArray("Processes");
        table.processes().forEach(words -> words.forEach(processes.addArray()::add));
        asked.answer(json);
    }
}

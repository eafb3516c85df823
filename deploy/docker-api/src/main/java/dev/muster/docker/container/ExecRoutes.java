package dev.muster.docker.container;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.TerminalSize;
import dev.muster.docker.request.DockerJson;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.DockerRouter;
import dev.muster.docker.request.StreamFrames;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.RpcFailure;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Creates, starts and inspects commands in containers by id, as Docker's clients do. Any thread.
 */
final class ExecRoutes {
    /** Above this number, commands that have ended are forgotten, oldest first. */
    private static final int MAX_SESSIONS = 1000;

    private static final int ID_BYTES = 32;

    private final Function<String, ContainerLocation> containers;
    private final RandomGenerator random;
    private final Map<String, ExecSession> sessions = new LinkedHashMap<>();

    /**
     * @param containers finds a container, or throws {@link HttpFailure}
     * @param random must be unguessable and thread-safe, because an id lets a client follow a command
     */
    ExecRoutes(Function<String, ContainerLocation> containers, RandomGenerator random) {
        this.containers = containers;
        this.random = random;
    }

    void addTo(Router router) {
        var resize = Rule.of(UserRole.OPERATOR, "ResizeExec", ObjectType.OBJECT).recording(Recorded.NOTHING);
        new DockerRouter(router)
                .add("POST", "/containers/{id}/exec", ContainerApi.operating("ExecContainer"), this::create)
                .add(
                        "POST",
                        "/exec/{id}/start",
                        Rule.of(UserRole.OPERATOR, "StartExec", ObjectType.OBJECT),
                        this::start)
                .add("POST", "/exec/{id}/resize", resize, this::resize)
                .get(
                        "/exec/{id}/json",
                        Rule.view(ObjectType.OBJECT),
                        request -> session(request).json());
    }

    private void create(DockerRequest request) throws IOException {
        var body = request.options();
        if (texts(body.path("Cmd")).isEmpty()) {
            throw new HttpFailure(400, "No exec command specified");
        }
        if (body.path("Privileged").asBoolean()) {
            throw new HttpFailure(
                    403, "a command cannot have more privileges than its container: run a service with --privileged");
        }
        var keys = AttachRoute.detachKeys(body.path("DetachKeys").asText(""));
        var container = containers.apply(request.id());
        container.requireRunning();
        byte[] name = new byte[ID_BYTES];
        random.nextBytes(name);
        var id = HexFormat.of().formatHex(name);
        var streams = new ExecSession.Streams(
                body.path("AttachStdout").asBoolean(), body.path("AttachStderr").asBoolean());
        remember(new ExecSession(
                id, container.containerId(), order(id, container.task().getId(), body), streams, keys));
        request.respond(201, DockerJson.object().put("Id", id));
    }

    private static ExecOrder order(String id, String taskId, JsonNode body) {
        return ExecOrder.newBuilder()
                .setExecId(id)
                .setTask(taskId)
                .addAllCommand(texts(body.path("Cmd")))
                .addAllEnv(texts(body.path("Env")))
                .setUser(body.path("User").asText(""))
                .setDirectory(body.path("WorkingDir").asText(""))
                .setInput(body.path("AttachStdin").asBoolean())
                .setTerminal(body.path("Tty").asBoolean())
                .setSize(size(body.path("ConsoleSize")))
                .build();
    }

    /** As in Docker, a single string counts as a list with one element. */
    private static List<String> texts(JsonNode json) {
        List<String> texts = new ArrayList<>();
        json.forEach(text -> texts.add(text.asText()));
        return json.isTextual() ? List.of(json.asText()) : texts;
    }

    private static TerminalSize size(JsonNode rowsAndColumns) {
        return TerminalSize.newBuilder()
                .setRows(Math.clamp(rowsAndColumns.path(0).asLong(), 0, 0xffff))
                .setColumns(Math.clamp(rowsAndColumns.path(1).asLong(), 0, 0xffff))
                .build();
    }

    private void remember(ExecSession session) {
        synchronized (sessions) {
            var eldest = sessions.values().iterator();
            while (sessions.size() >= MAX_SESSIONS && eldest.hasNext()) {
                if (!eldest.next().runs()) {
                    eldest.remove();
                }
            }
            sessions.put(session.id(), session);
        }
    }

    private ExecSession session(DockerRequest request) {
        synchronized (sessions) {
            var session = sessions.get(request.id());
            if (session == null) {
                throw new HttpFailure(404, "No such exec instance: " + request.id());
            }
            return session;
        }
    }

    private void start(DockerRequest request) throws IOException {
        var body = request.options();
        var session = session(request);
        if (!session.claim()) {
            refuseSecondStart(request, body);
            return;
        }
        var order = session.order();
        if (body.has("ConsoleSize")) {
            order = order.toBuilder().setSize(size(body.path("ConsoleSize"))).build();
        }
        Conversation<ExecInput, ExecOutput> command;
        try {
            command = containers.apply(order.getTask()).exec(order);
        } catch (RpcFailure e) {
            session.ended(1);
            throw e;
        }
        if (body.path("Detach").asBoolean()) {
            session.startDetached(command);
            request.exchange().respond(200);
        } else {
            session.follow(command, request, body.path("Tty").asBoolean());
        }
    }

    /** As in Docker, a client that attaches finds the error in the stream. Compose starts commands twice, and relies on that. */
    private static void refuseSecondStart(DockerRequest request, JsonNode body) throws IOException {
        var problem = "exec command " + request.id() + " has already been started";
        if (body.path("Detach").asBoolean()) {
            throw new HttpFailure(409, problem);
        }
        boolean raw = body.path("Tty").asBoolean();
        try (var client = request.exchange().hijack(StreamFrames.contentType(request, raw))) {
            new StreamFrames(client.output(), raw)
                    .write(StreamFrames.OUTPUT, (problem + "\r\n").getBytes(StandardCharsets.UTF_8));
            client.output().flush();
        }
    }

    private void resize(DockerRequest request) throws IOException {
        var screen = LifecycleRoutes.screen(request);
        session(request)
                .resize(TerminalSize.newBuilder()
                        .setRows(screen.rows())
                        .setColumns(screen.columns())
                        .build());
        request.exchange().respond(200);
    }
}

package dev.muster.docker.container;

import dev.muster.api.Reason.Code;
import dev.muster.docker.request.DockerJson;
import dev.muster.docker.request.DockerRequest;
import dev.muster.http.HttpFailure;
import dev.muster.worker.container.ContainerFailure;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.Standalone;
import dev.muster.worker.container.StandaloneChanges;
import dev.muster.worker.container.TaskContainer;
import dev.muster.worker.container.TaskContainer.State;
import dev.muster.worker.runtime.ContainerRuntime;
import dev.muster.worker.runtime.ExecCommand;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.task.StopOrder;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The routes that start, signal, stop, pause, remove and wait for containers. If a client disconnects, a wait ends, but
 * every other operation is completed.
 */
record LifecycleRoutes(Containers containers) {
    /** Stands for Docker's -1, which means no timeout. */
    private static final Duration NO_TIMEOUT = Duration.ofDays(36_500);

    /** How long the runtime may take to learn that a process has ended. */
    private static final Duration EXIT_DELAY = Duration.ofSeconds(1);

    private static final Set<String> CONDITIONS = Set.of("", "not-running", "next-exit", "removed");

    void kill(DockerRequest request) throws IOException, InterruptedException {
        containers.kill(containers.get(request.id()), request.query("signal"));
        request.exchange().respond(204);
    }

    void stop(DockerRequest request) throws IOException, InterruptedException {
        var container = containers.get(request.id());
        boolean ran = containers.stop(container, order(request));
        if (ran) {
            containers.events(container).publish("stop");
        }
        request.exchange().respond(ran ? 204 : 304);
    }

    void restart(DockerRequest request) throws IOException, InterruptedException {
        var container = containers.get(request.id());
        containers.replace(
                container, order(request), request.exchange().caller().name());
        containers.events(container).publish("restart");
        request.exchange().respond(204);
    }

    private static StopOrder order(DockerRequest request) {
        return new StopOrder(
                Optional.of(request.query("signal")).filter(signal -> !signal.isEmpty()),
                request.number("t").map(seconds -> seconds < 0 ? NO_TIMEOUT : Duration.ofSeconds(seconds)));
    }

    void pause(DockerRequest request) throws IOException {
        var container = containers.running(request.id());
        if (container.state() == State.PAUSED) {
            throw new ContainerFailure(
                    ContainerFailure.Kind.CONFLICT, "Container " + container.id() + " is already paused");
        }
        if (!freeze(container)) {
            throw ContainerFailure.notRunning(container);
        }
        request.exchange().respond(204);
    }

    /** False if the container has ended. */
    boolean freeze(TaskContainer container) {
        return unlessEnded(container, runtime -> {
            runtime.pause(container.id());
            containers.notePaused(container, true);
            containers.events(container).publish("pause");
        });
    }

    /** Acts on a container that was seen running. False if that fails because it has ended since. */
    boolean unlessEnded(TaskContainer container, Consumer<ContainerRuntime> action) {
        var runtime = containers.node().runtime();
        try {
            action.accept(runtime);
            return true;
        } catch (RuntimeFailure e) {
            if (hasEnded(runtime, container.id())) {
                return false;
            }
            throw e;
        }
    }

    private static boolean hasEnded(ContainerRuntime runtime, String id) {
        try {
            return runtime.await(id, EXIT_DELAY).isPresent();
        } catch (RuntimeFailure e) {
            return e.kind() == RuntimeFailure.Kind.NOT_FOUND;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    void unpause(DockerRequest request) throws IOException {
        var container = containers.running(request.id());
        if (container.state() != State.PAUSED) {
            throw new ContainerFailure(
                    ContainerFailure.Kind.CONFLICT, "Container " + container.id() + " is not paused");
        }
        if (!resume(container)) {
            throw ContainerFailure.notRunning(container);
        }
        request.exchange().respond(204);
    }

    /** False if the container has ended. */
    boolean resume(TaskContainer container) {
        return unlessEnded(container, runtime -> {
            runtime.resume(container.id());
            containers.notePaused(container, false);
            containers.events(container).publish("unpause");
        });
    }

    void resize(DockerRequest request) throws IOException {
        var container = containers.running(request.id());
        if (container.spec().getTty()
                && !unlessEnded(container, runtime -> runtime.resize(container.id(), screen(request)))) {
            throw ContainerFailure.notRunning(container);
        }
        request.exchange().respond(200);
    }

    static ExecCommand.Screen screen(DockerRequest request) {
        int rows = request.number("h").orElse(0);
        int columns = request.number("w").orElse(0);
        if (rows < 0 || columns < 0 || rows > 0xffff || columns > 0xffff) {
            throw new HttpFailure(400, "h and w must be the terminal's rows and columns");
        }
        return new ExecCommand.Screen(rows, columns);
    }

    void rename(DockerRequest request) throws IOException, InterruptedException {
        var container = containers.own(request.id(), "service create --name");
        containers.standalones().rename(container, request.query("name"));
        request.exchange().respond(204);
    }

    void remove(DockerRequest request) throws IOException, InterruptedException {
        if (request.isOn("link")) {
            throw new HttpFailure(
                    409, "cannot remove the default name of the container: specify a link as CONTAINER/ALIAS");
        }
        containers.own(request.id(), "service rm' or 'service scale").remove(request.isOn("force"), request.isOn("v"));
        request.exchange().respond(204);
    }

    void removeLink(DockerRequest request) throws IOException, InterruptedException {
        var alias = request.exchange().pathParameter("alias");
        if (!request.isOn("link")) {
            throw Containers.none(request.id() + "/" + alias);
        }
        new StandaloneChanges(containers.own(request.id(), "service update")).unlink(alias);
        request.exchange().respond(204);
    }

    /** A container that is already running gets 304. A service's container that has ended cannot be started again. */
    void start(DockerRequest request) throws IOException, InterruptedException {
        var container = containers.get(request.id());
        var own = containers.standalone(container);
        if (own.isPresent()) {
            request.exchange().respond(start(own.get()) ? 204 : 304);
            return;
        }
        if (!container.runs()) {
            throw new ContainerFailure(
                    ContainerFailure.Kind.UNSUPPORTED,
                    "an exited container cannot be restarted: its service "
                            + container.task().getServiceName() + " starts a new one instead");
        }
        request.exchange().respond(304);
    }

    private static boolean start(Standalone container) throws InterruptedException {
        try {
            return container.start();
        } catch (RuntimeFailure e) {
            // Clients choose their exit code by these words.
            throw e.reason().getCode() == Code.COMMAND_NOT_FOUND
                    ? new HttpFailure(400, "executable file not found: " + e.getMessage())
                    : e;
        }
    }

    /** Sends the response headers immediately: clients wait for them before they start the container. */
    void await(DockerRequest request) throws IOException, InterruptedException {
        var condition = request.query("condition");
        if (!CONDITIONS.contains(condition)) {
            throw new HttpFailure(400, "invalid condition: \"" + condition + "\"");
        }
        var container = containers.get(request.id());
        var wait = containers
                .standalone(container)
                .map(own -> own.until(condition))
                .orElse(() -> containers.await(container));
        request.interruptOnDisconnect();
        try (OutputStream out = request.exchange().stream(200, "application/json")) {
            var json = DockerJson.object().put("StatusCode", wait.exitCode());
            out.write(DockerJson.bytes(json));
        }
    }
}

package dev.muster.docker.container;

import dev.muster.http.HttpFailure;
import dev.muster.worker.container.ContainerFailure;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.Standalone;
import dev.muster.worker.container.TaskContainer.State;
import dev.muster.worker.runtime.ExecCommand;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.task.StopOrder;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The routes that start, signal, stop, pause, remove and wait for containers. If a client disconnects, a wait ends, but
 * every other operation is completed.
 */
final class LifeRoutes {
    /** Stands for Docker's -1, which means no timeout. */
    private static final Duration FOR_EVER = Duration.ofDays(36_500);

    private static final Set<String> CONDITIONS = Set.of("", "not-running", "next-exit", "removed");

    private final Containers containers;

    LifeRoutes(Containers containers) {
        this.containers = containers;
    }

    void kill(ContainerHttpRequest asked) throws IOException, InterruptedException {
        containers.kill(containers.get(asked.id()), asked.text("signal"));
        asked.exchange().respond(204);
    }

    void stop(ContainerHttpRequest asked) throws IOException, InterruptedException {
        var container = containers.get(asked.id());
        boolean ran = containers.stop(container, order(asked));
        if (ran) {
            containers.events(container).publish("stop");
        }
        asked.exchange().respond(ran ? 204 : 304);
    }

    void restart(ContainerHttpRequest asked) throws IOException, InterruptedException {
        var container = containers.get(asked.id());
        containers.replace(container, order(asked), asked.exchange().caller().name());
        containers.events(container).publish("restart");
        asked.exchange().respond(204);
    }

    private static StopOrder order(ContainerHttpRequest asked) {
        return new StopOrder(
                Optional.of(asked.text("signal")).filter(signal -> !signal.isEmpty()),
                asked.number("t").map(seconds -> seconds < 0 ? FOR_EVER : Duration.ofSeconds(seconds)));
    }

    void pause(ContainerHttpRequest asked) throws IOException {
        var container = containers.running(asked.id());
        if (container.state() == State.PAUSED) {
            throw new ContainerFailure(
                    ContainerFailure.Kind.CONFLICT, "Container " + container.id() + " is already paused");
        }
        containers.node().runtime().pause(container.id());
        containers.notePaused(container, true);
        containers.events(container).publish("pause");
        asked.exchange().respond(204);
    }

    void unpause(ContainerHttpRequest asked) throws IOException {
        var container = containers.running(asked.id());
        if (container.state() != State.PAUSED) {
            throw new ContainerFailure(
                    ContainerFailure.Kind.CONFLICT, "Container " + container.id() + " is not paused");
        }
        containers.node().runtime().resume(container.id());
        containers.notePaused(container, false);
        containers.events(container).publish("unpause");
        asked.exchange().respond(204);
    }

    void resize(ContainerHttpRequest asked) throws IOException {
        var container = containers.running(asked.id());
        if (container.spec().getTty()) {
            containers.node().runtime().resize(container.id(), screen(asked));
        }
        asked.exchange().respond(200);
    }

    static ExecCommand.Screen screen(ContainerHttpRequest asked) {
        int rows = asked.number("h").orElse(0);
        int columns = asked.number("w").orElse(0);
        if (rows < 0 || columns < 0 || rows > 0xffff || columns > 0xffff) {
            throw new HttpFailure(400, "h and w must be the terminal's rows and columns");
        }
        return new ExecCommand.Screen(rows, columns);
    }

    void rename(ContainerHttpRequest asked) throws IOException, InterruptedException {
        var container = containers.own(asked.id(), "service create --name");
        containers.standalones().rename(container, asked.text("name"));
        asked.exchange().respond(204);
    }

    void remove(ContainerHttpRequest asked) throws IOException, InterruptedException {
        if (asked.is("link")) {
            throw new HttpFailure(501, "not supported: containers have no links");
        }
        containers.own(asked.id(), "service rm' or 'service scale").remove(asked.is("force"), asked.is("v"));
        asked.exchange().respond(204);
    }

    /** A container that is already running gets 304. A service's container that has ended cannot be started again. */
    void start(ContainerHttpRequest asked) throws IOException, InterruptedException {
        var container = containers.get(asked.id());
        var own = containers.standalone(container);
        if (own.isPresent()) {
            asked.exchange().respond(start(own.get()) ? 204 : 304);
            return;
        }
        if (!container.runs()) {
            throw new ContainerFailure(
                    ContainerFailure.Kind.UNSUPPORTED,
                    "a container that has ended is not started again: its service "
                            + container.task().getServiceName() + " starts another one in its place");
        }
        asked.exchange().respond(304);
    }

    private static boolean start(Standalone container) throws InterruptedException {
        try {
            return container.start();
        } catch (RuntimeFailure e) {
            var why = String.valueOf(e.getMessage());
            // Clients choose their exit code by these words.
            boolean missing = why.contains("` not found in $PATH") || why.contains("` is not in the image");
            throw missing ? new HttpFailure(400, "executable file not found: " + why) : e;
        }
    }

    /** Sends the response headers immediately: clients wait for them before they start the container. */
    void await(ContainerHttpRequest asked) throws IOException, InterruptedException {
        var condition = asked.text("condition");
        if (!CONDITIONS.contains(condition)) {
            throw new HttpFailure(400, "invalid condition: \"" + condition + "\"");
        }
        var container = containers.get(asked.id());
        var wait = containers
                .standalone(container)
                .map(own -> own.until(condition))
                .orElse(() -> containers.await(container));
        asked.endWithClient();
        try (OutputStream out = asked.exchange().stream(200, "application/json")) {
            var json = ContainerHttpRequest.JSON.createObjectNode().put("StatusCode", wait.exitCode());
            out.write(ContainerHttpRequest.JSON.writeValueAsBytes(json));
        }
    }
}

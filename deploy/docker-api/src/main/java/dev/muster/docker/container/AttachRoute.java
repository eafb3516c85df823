package dev.muster.docker.container;

import dev.muster.api.DetachKeys;
import dev.muster.http.HttpFailure;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.TaskContainer;
import dev.muster.worker.log.LogQuery;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Attaches a client to a container's first process. The client gets the output from now on, and can send input if the
 * service keeps standard input open. The container keeps running when the client disconnects.
 */
final class AttachRoute {
    private final Containers containers;

    AttachRoute(Containers containers) {
        this.containers = containers;
    }

    void attach(ContainerHttpRequest asked) throws IOException, InterruptedException {
        checkKeys(asked.text("detachKeys"));
        var found = containers.get(asked.id());
        var own = containers.standalone(found);
        if (own.isPresent()) {
            new StandaloneClient(containers, found, own.get(), asked).serve();
            return;
        }
        var container = containers.running(asked.id());
        containers.events(container).publish("attach");
        boolean raw = container.spec().getTty();
        containers.node().logs().read(container.id(), LogRoute.NO_LINE, _ -> false);
        var input = input(asked, container);
        var reader = Thread.currentThread();
        try (var client = asked.exchange().hijack(StreamFrames.contentType(asked, raw))) {
            asked.endWithClient();
            var frames = new StreamFrames(client.output(), raw);
            try (var _ = new ClientWatch(client, input, frames, reader::interrupt)) {
                if (asked.is("stdout") || asked.is("stderr")) {
                    containers.node().logs().read(container.id(), query(asked), line -> LogRoute.write(frames, line));
                } else {
                    containers.await(container);
                }
            }
        } finally {
            input.ifPresent(StandardInput::close);
        }
    }

    /** Validates the detach keys. They apply only where a terminal takes input. */
    private static void checkKeys(String keys) {
        try {
            DetachKeys.of(keys);
        } catch (IllegalArgumentException e) {
            throw new HttpFailure(400, String.valueOf(e.getMessage()));
        }
    }

    private static Optional<StandardInput> input(ContainerHttpRequest asked, TaskContainer container) {
        return asked.is("stdin") && asked.is("stream") && container.spec().getOpenStdin()
                ? Optional.of(StandardInput.of(container))
                : Optional.empty();
    }

    private static LogQuery query(ContainerHttpRequest asked) {
        return new LogQuery(
                asked.is("stdout"),
                asked.is("stderr"),
                asked.is("stream"),
                asked.is("logs") ? OptionalLong.empty() : OptionalLong.of(0),
                Optional.empty(),
                Optional.empty());
    }
}

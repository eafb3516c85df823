package dev.muster.docker.container;

import dev.muster.api.container.DetachKeys;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.StreamFrames;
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
record AttachRoute(Containers containers) {

    void attach(DockerRequest request) throws IOException, InterruptedException {
        // The keys are always checked, although they apply only where a terminal takes input.
        detachKeys(request.query("detachKeys"));
        var found = containers.get(request.id());
        var own = containers.standalone(found);
        if (own.isPresent()) {
            new StandaloneClient(containers, found, own.get(), request).serve();
            return;
        }
        var container = containers.running(request.id());
        containers.events(container).publish("attach");
        boolean raw = container.spec().getTty();
        var logs = containers.node().logs();
        logs.read(container.id(), LogRoute.NO_LINE, _ -> false);
        var input = input(request, container);
        var reader = Thread.currentThread();
        try (var client = request.exchange().hijack(StreamFrames.contentType(request, raw))) {
            request.interruptOnDisconnect();
            var frames = new StreamFrames(client.output(), raw);
            try (var _ = new ClientWatch(client, input, frames, reader::interrupt)) {
                if (request.isOn("stdout") || request.isOn("stderr")) {
                    logs.read(
                            container.id(),
                            query(request, request.isOn("stream")),
                            line -> LogRoute.write(frames, line));
                } else {
                    containers.await(container);
                }
            }
        } finally {
            input.ifPresent(StandardInput::close);
        }
    }

    static DetachKeys detachKeys(String keys) {
        try {
            return DetachKeys.of(keys);
        } catch (IllegalArgumentException e) {
            throw new HttpFailure(400, String.valueOf(e.getMessage()));
        }
    }

    private static Optional<StandardInput> input(DockerRequest request, TaskContainer container) {
        return request.isOn("stdin")
                        && request.isOn("stream")
                        && container.spec().getOpenStdin()
                ? Optional.of(StandardInput.of(container))
                : Optional.empty();
    }

    static LogQuery query(DockerRequest request, boolean follow) {
        return new LogQuery(
                request.isOn("stdout"),
                request.isOn("stderr"),
                follow,
                request.isOn("logs") ? OptionalLong.empty() : OptionalLong.of(0),
                Optional.empty(),
                Optional.empty());
    }
}

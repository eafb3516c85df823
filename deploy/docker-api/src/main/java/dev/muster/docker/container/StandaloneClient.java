package dev.muster.docker.container;

import dev.muster.api.container.DetachKeys;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.StreamFrames;
import dev.muster.host.Sleep;
import dev.muster.http.Duplex;
import dev.muster.worker.container.ContainerFailure;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.Standalone;
import dev.muster.worker.container.TaskContainer;
import dev.muster.worker.log.OutputTap;
import dev.muster.worker.runtime.RuntimeFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;

/**
 * A client that is attached to a stand-alone container, perhaps before its start: it gets the output of one run byte
 * for byte, and its input goes to the container. The container keeps running when the client disconnects.
 */
record StandaloneClient(Containers containers, TaskContainer container, Standalone own, DockerRequest request) {
    private static final System.Logger LOG = System.getLogger(StandaloneClient.class.getName());
    private static final int CHUNK_BYTES = 32 * 1024;
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(2);

    void serve() throws IOException, InterruptedException {
        boolean raw = container.spec().getTty();
        try (var output = own.output();
                var client = request.exchange().hijack(StreamFrames.contentType(request, raw))) {
            containers.events(container).publish("attach");
            var frames = new StreamFrames(client.output(), raw);
            if (request.isOn("logs")) {
                var past = AttachRoute.query(request, false);
                containers.node().logs().read(container.id(), past, line -> LogRoute.write(frames, line));
            }
            if (request.isOn("stream") && !(request.isOn("logs") && container.state() == TaskContainer.State.EXITED)) {
                // Use a platform thread: it blocks in the kernel while the process does not read.
                var listener = Thread.ofPlatform()
                        .daemon()
                        .name("attached-client")
                        .start(() -> listen(client, frames, output));
                try {
                    forwardOutput(output, frames);
                } finally {
                    listener.interrupt();
                }
            }
            client.output().flush();
        }
    }

    private void forwardOutput(OutputTap output, StreamFrames frames) throws IOException, InterruptedException {
        for (var chunk = output.next(); chunk.isPresent(); chunk = output.next()) {
            int stream = StreamFrames.stream(chunk.get().stream());
            if (request.isOn(stream == StreamFrames.ERRORS ? "stderr" : "stdout")) {
                frames.write(stream, chunk.get().bytes().toByteArray());
            }
        }
    }

    /** Ends the output when the client disconnects. After the end of its input, only sending can detect that. */
    private void listen(Duplex client, StreamFrames frames, OutputTap output) {
        try (output) {
            boolean attached = forwardInput(client);
            while (attached && Sleep.trySleep(KEEP_ALIVE)) {
                frames.write(StreamFrames.OUTPUT);
            }
            // The interrupt that has ended the wait must not disturb the closing of the output.
            var _ = Thread.interrupted();
        } catch (IOException | InterruptedException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "a client of container {0} has left: {1}",
                    container.id(),
                    e.getMessage());
        }
    }

    /** False if the client has typed the keys to detach. */
    private boolean forwardInput(Duplex client) throws IOException, InterruptedException {
        if (!request.isOn("stdin") || !container.spec().getOpenStdin()) {
            client.input().transferTo(OutputStream.nullOutputStream());
            return true;
        }
        var keys = DetachKeys.of(request.query("detachKeys"));
        var chunk = new byte[CHUNK_BYTES];
        try (var input = StandardInput.at(own.input(), container)) {
            own.endInput();
            for (int n = client.input().read(chunk); n >= 0; n = client.input().read(chunk)) {
                var typed = container.spec().getTty() ? keys.typed(chunk, n) : Arrays.copyOf(chunk, n);
                input.write(typed, typed.length);
                if (keys.pressed()) {
                    containers.events(container).publish("detach");
                    return false;
                }
            }
        } catch (ContainerFailure | RuntimeFailure e) {
            LOG.log(System.Logger.Level.DEBUG, "the container exited before reading its input: {0}", e.getMessage());
        }
        return true;
    }
}

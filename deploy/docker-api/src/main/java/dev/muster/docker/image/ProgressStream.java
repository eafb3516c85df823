package dev.muster.docker.image;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.docker.request.DockerJson;
import dev.muster.docker.request.DockerRequest;
import dev.muster.http.HttpFailure;
import dev.muster.worker.build.StepFailure;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.runtime.RuntimeFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reports the progress of a long operation to a Docker client, as a sequence of JSON objects. The work runs in its own
 * thread and never waits for a slow client. Such a client misses intermediate counts, but no status. If the client
 * disconnects, the work is cancelled.
 */
final class ProgressStream {
    /** With pieces of 4,096 characters, a slow client costs a few megabytes. */
    private static final int MAX_WAITING_OUTPUT = 1_000;

    private final ArrayDeque<ObjectNode> waiting = new ArrayDeque<>();

    /** Counts that have not been sent yet, by the id of their subject. */
    private final Map<String, ObjectNode> numbers = new HashMap<>();

    private boolean ended;
    private boolean skipping;
    private boolean held;

    @Nullable
    private Exception failure;

    private ProgressStream() {}

    /** For messages that are wanted only after a failure. It keeps the last ones. */
    static ProgressStream held() {
        var messages = new ProgressStream();
        messages.held = true;
        return messages;
    }

    synchronized void passTo(ProgressStream other) {
        waiting.forEach(other::send);
    }

    /** A long operation. Its messages may come from any thread. */
    @FunctionalInterface
    interface Work {
        void run(ProgressStream messages) throws IOException, InterruptedException;
    }

    /**
     * Answers a request with the work's messages. A failure before the first one is an error response; a later one is
     * the last message.
     *
     * @throws IOException when the client has disconnected
     */
    static void serve(DockerRequest request, Work work) throws IOException {
        serve(request, true, work);
    }

    /** @param failsEarly if false, every failure is a message */
    static void serve(DockerRequest request, boolean failsEarly, Work work) throws IOException {
        ProgressStream messages = new ProgressStream();
        Thread worker = Thread.ofVirtual().name("image-work").start(() -> messages.run(work));
        request.exchange().onClientGone(worker::interrupt);
        try {
            messages.writeTo(request, failsEarly);
        } finally {
            worker.interrupt();
            join(worker);
        }
    }

    /** An interrupted worker thread needs a moment to clean up. */
    private static void join(Thread worker) {
        try {
            worker.join();
        } catch (InterruptedException e) {
            // The daemon is ending, and the worker with it.
            Thread.currentThread().interrupt();
        }
    }

    private void run(Work work) {
        Exception problem = null;
        try {
            work.run(this);
        } catch (IOException | InterruptedException | RuntimeException e) {
            problem = e;
        }
        synchronized (this) {
            failure = problem;
            ended = true;
            notifyAll();
        }
    }

    private void writeTo(DockerRequest request, boolean failsEarly) throws IOException {
        Optional<ObjectNode> next = next();
        if (failsEarly && next.isEmpty() && failure != null) {
            throw new HttpFailure(status(failure), words(failure));
        }
        try (OutputStream out = request.exchange().stream(200, "application/json")) {
            for (; next.isPresent(); next = next()) {
                write(out, next.get());
            }
            if (failure != null) {
                ObjectNode last = DockerJson.object();
                ObjectNode detail = last.putObject("errorDetail").put("message", words(failure));
                if (failure instanceof StepFailure step) {
                    detail.put("code", step.code());
                }
                write(out, last.put("error", words(failure)));
            }
            out.flush();
        }
    }

    private static void write(OutputStream out, ObjectNode message) throws IOException {
        out.write((message + "\r\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Waits for the next message; empty when the work has ended and all messages are delivered. */
    private synchronized Optional<ObjectNode> next() {
        while (waiting.isEmpty() && !ended) {
            try {
                wait();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return Optional.empty();
            }
        }
        Optional<ObjectNode> message = Optional.ofNullable(waiting.poll());
        message.ifPresent(numbers.values()::remove);
        return message;
    }

    private static int status(Exception failure) {
        return switch (failure) {
            case HttpFailure known -> known.status();
            case ImageFailure image -> ImageFailures.status(image);
            case RuntimeFailure _, InterruptedException _ -> 503;
            default -> 500;
        };
    }

    private static String words(Exception failure) {
        return failure instanceof InterruptedException
                ? "the operation was cancelled"
                : failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }

    synchronized void send(ObjectNode message) {
        if (!ended) {
            waiting.add(message);
            if (held && waiting.size() >= MAX_WAITING_OUTPUT) {
                waiting.remove();
            }
            notifyAll();
        }
    }

    void text(String text) {
        send(DockerJson.object().put("stream", text));
    }

    /** Sends a program's output. A client that falls far behind misses some, and is told so. */
    synchronized void output(String text) {
        boolean full = waiting.size() >= (skipping ? MAX_WAITING_OUTPUT / 2 : MAX_WAITING_OUTPUT);
        if (!full || !skipping) {
            text(full ? "\n[output skipped: it comes faster than the client reads]\n" : text);
        }
        skipping = full;
    }

    void status(String text) {
        send(DockerJson.object().put("status", text));
    }

    /** @param id the subject of the message: a layer or a tag */
    void status(String id, String text) {
        ObjectNode message = DockerJson.object().put("status", text);
        message.putObject("progressDetail");
        send(message.put("id", id));
    }

    /** A new count replaces an earlier one that has not been sent yet. */
    synchronized void count(String id, String text, long done, long total) {
        ObjectNode waitingNumbers = numbers.get(id);
        if (waitingNumbers != null) {
            waitingNumbers.putObject("progressDetail").put("current", done).put("total", total);
            return;
        }
        ObjectNode message = DockerJson.object().put("status", text);
        message.putObject("progressDetail").put("current", done).put("total", total);
        numbers.put(id, message.put("id", id));
        send(message);
    }
}

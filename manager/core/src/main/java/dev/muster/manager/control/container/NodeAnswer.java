package dev.muster.manager.control.container;

import com.google.protobuf.Empty;
import dev.muster.api.channel.CallFailure;
import dev.muster.host.DurationText;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcCode;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Waits for the one response of a call to a node. */
public final class NodeAnswer {
    private NodeAnswer() {}

    /** Empty if the node ends the call without a response. Throws {@link ControlFailure} if the call fails. */
    public static <R> Optional<R> await(String node, Conversation<Empty, R> conversation, Duration timeout) {
        var heard = new CompletableFuture<Optional<R>>();
        // The thread ends with the conversation.
        Thread.ofVirtual().name("node-answer").start(() -> {
            try {
                heard.complete(conversation.next());
            } catch (IOException e) {
                heard.completeExceptionally(e);
            }
        });
        try {
            return heard.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof CallFailure failure) {
                throw new ControlFailure(failure.code(), failure.text());
            }
            throw ControlFailure.unavailable("node " + node + " stopped responding: "
                    + Optional.ofNullable(e.getCause())
                            .map(Throwable::getMessage)
                            .orElse(""));
        } catch (TimeoutException e) {
            throw new ControlFailure(
                    RpcCode.DEADLINE_EXCEEDED,
                    "node " + node + " has not responded for " + DurationText.exact(timeout) + ": it may still"
                            + " complete the request");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ControlFailure.unavailable("node " + node + " was not waited for");
        }
    }

    /** The failure for a node that has ended a call without the response that it owes. */
    static ControlFailure missing(String node) {
        return ControlFailure.unavailable("node " + node + " has ended the call without a response");
    }

    /** Asks the nodes at the same time, and keeps their order. {@code failed} turns a failure's message into an answer. */
    static <N, R> Map<N, R> ofAll(Collection<N> nodes, Function<N, Callable<R>> question, Function<String, R> failed) {
        var asked = new LinkedHashMap<N, Future<R>>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            nodes.forEach(node -> asked.put(node, threads.submit(question.apply(node))));
        }
        var answers = new LinkedHashMap<N, R>();
        asked.forEach((node, answer) -> answers.put(
                node,
                answer.state() == Future.State.SUCCESS
                        ? answer.resultNow()
                        : failed.apply(String.valueOf(answer.exceptionNow().getMessage()))));
        return answers;
    }
}

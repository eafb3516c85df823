package dev.muster.worker.agent;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import dev.muster.api.CallAnnouncement;
import dev.muster.api.CallFrame;
import dev.muster.api.CallStart;
import dev.muster.api.channel.CallFrames;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.channel.NodeChannel;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.LocalConversation;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the calls that managers, or clients on this host, make to this node. Each call has its own thread and its own
 * conversation, which ends with the session at the latest. Thread-safe once the handlers are added.
 */
final class CallServer implements NodeChannel {
    private static final System.Logger LOG = System.getLogger(CallServer.class.getName());

    /** Carries out one call. It succeeds by returning, and fails by throwing {@link RpcFailure}. */
    @FunctionalInterface
    interface CallHandler<Q, I, O> {
        /** Throws {@link IOException} if the caller has gone. */
        void handle(Q request, Conversation<O, I> caller) throws IOException, InterruptedException;
    }

    private final Map<String, CallHandler<ByteString, CallFrame, CallFrame>> handlers = new HashMap<>();
    private final Set<String> cancellable = new HashSet<>();
    private final Map<String, Conversation<CallFrame, CallFrame>> running = new ConcurrentHashMap<>();

    <Q extends MessageLite, I extends MessageLite, O extends MessageLite> void add(
            NodeCall<Q, I, O> call, CallHandler<Q, I, O> handler) {
        handlers.put(
                call.name(),
                (request, frames) ->
                        handler.handle(call.requests().parseFrom(request), CallFrames.typed(frames, call.inputs())));
    }

    /** Adds a call with one response. */
    <Q extends MessageLite, O extends MessageLite> void addUnary(NodeCall<Q, Empty, O> call, Function<Q, O> handler) {
        add(call, (request, caller) -> caller.send(handler.apply(request)));
    }

    /** Adds a call with one response, whose handler is interrupted when the caller cancels it or has gone. */
    <Q extends MessageLite, O extends MessageLite> void addCancellable(
            NodeCall<Q, Empty, O> call, Function<Q, O> handler) {
        addUnary(call, handler);
        cancellable.add(call.name());
    }

    /**
     * Accepts an announced call, or cancels it.
     *
     * @param connect opens a conversation with the manager
     */
    void handle(CallAnnouncement announcement, Supplier<Conversation<CallFrame, CallFrame>> connect) {
        var id = announcement.getId();
        if (announcement.getCancel()) {
            Optional.ofNullable(running.get(id)).ifPresent(Conversation::close);
            return;
        }
        Thread.ofVirtual().name("call-" + id).start(() -> {
            try (var manager = connect.get()) {
                running.put(id, manager);
                manager.send(CallFrame.newBuilder().setId(id).build());
                var first = manager.next().filter(CallFrame::hasStart);
                if (first.isPresent()) {
                    serve(first.get().getStart(), manager);
                }
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "call {0} was aborted: {1}", id, e.getMessage());
            } finally {
                running.remove(id);
            }
        });
    }

    @Override
    public Conversation<CallFrame, CallFrame> open(CallStart start) {
        var both = LocalConversation.<CallFrame, CallFrame>open();
        Thread.ofVirtual().name("call-local").start(() -> {
            try (var client = both.answering()) {
                serve(start, client);
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "a local call was aborted: {0}", e.getMessage());
            }
        });
        return both.asking();
    }

    private void serve(CallStart start, Conversation<CallFrame, CallFrame> caller) throws IOException {
        if (!cancellable.contains(start.getCall())) {
            if (answer(start, caller)) {
                awaitEnd(caller);
            }
            return;
        }
        var work = Thread.ofVirtual().name("call-" + start.getCall()).start(() -> answerOrClose(start, caller));
        try {
            awaitEnd(caller);
            work.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            work.interrupt();
        }
    }

    private void answerOrClose(CallStart start, Conversation<CallFrame, CallFrame> caller) {
        boolean answered = false;
        try {
            answered = answer(start, caller);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a call was aborted: {0}", e.getMessage());
        } finally {
            if (!answered) {
                caller.close();
            }
        }
    }

    /** False if it was interrupted. */
    private boolean answer(CallStart start, Conversation<CallFrame, CallFrame> caller) throws IOException {
        try {
            var handler = handlers.get(start.getCall());
            if (handler == null) {
                throw new RpcFailure(
                        RpcCode.UNIMPLEMENTED,
                        "this node does not have the call " + start.getCall() + ": upgrade Muster on it");
            }
            handler.handle(start.getRequest(), caller);
            caller.send(CallFrames.SUCCESS);
        } catch (RpcFailure e) {
            caller.send(CallFrames.failure(e.code(), e.text()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        caller.end();
        return true;
    }

    /** Sent messages are delivered only if the conversation stays open until the caller ends it. */
    private static void awaitEnd(Conversation<CallFrame, CallFrame> caller) throws IOException {
        while (caller.next().isPresent()) {
            LOG.log(System.Logger.Level.TRACE, "a call has ended: its input is dropped");
        }
    }
}

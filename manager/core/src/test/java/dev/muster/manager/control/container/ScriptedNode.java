package dev.muster.manager.control.container;

import com.google.protobuf.MessageLite;
import dev.muster.api.CallFrame;
import dev.muster.api.CallStart;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.channel.NodeChannel;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.LocalConversation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A node that answers every call with the same frames, and remembers the calls. */
public final class ScriptedNode implements NodeChannel {
    public final List<CallStart> calls = new ArrayList<>();
    private final List<CallFrame> answer;

    public ScriptedNode(CallFrame... answer) {
        this.answer = List.of(answer);
    }

    @Override
    public Conversation<CallFrame, CallFrame> open(CallStart start) {
        calls.add(start);
        var both = LocalConversation.<CallFrame, CallFrame>open();
        try {
            for (var frame : answer) {
                both.answering().send(frame);
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        both.answering().end();
        return both.asking();
    }

    /** The requests that came with calls of this kind. */
    <Q extends MessageLite> List<Q> requests(NodeCall<Q, ?, ?> call) {
        var requests = new ArrayList<Q>();
        try {
            for (var start : calls) {
                if (start.getCall().equals(call.name())) {
                    requests.add(call.requests().parseFrom(start.getRequest()));
                }
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return requests;
    }
}

package dev.muster.manager.node.channel;

import dev.muster.api.CallFrame;
import dev.muster.api.CallStart;
import dev.muster.api.ExecEnd;
import dev.muster.api.ExecGrpc;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOutput;
import dev.muster.api.SubscriptionMessage;
import dev.muster.manager.state.ClusterStates;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcFailure;
import dev.muster.wire.GrpcConversation;
import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The gRPC service {@code Exec}, for nodes and managers without {@code NodeChannel}. It carries every call as an exec,
 * which is announced on the node's stream of log subscriptions. Any thread.
 */
public final class LegacyExecEndpoint extends ExecGrpc.ExecImplBase {
    private static final System.Logger LOG = System.getLogger(LegacyExecEndpoint.class.getName());

    private final CallBroker<ExecInput, ExecOutput> broker;

    /**
     * @param subscriptions sends a message on a node's stream of log subscriptions; false if there is no stream
     * @param random unguessable and safe for any thread
     */
    public LegacyExecEndpoint(
            BiPredicate<String, SubscriptionMessage> subscriptions,
            ClusterStates states,
            LongSupplier nanoTime,
            RandomGenerator random) {
        this.broker = new CallBroker<>(
                (nodeId, call) -> subscriptions.test(
                        nodeId,
                        SubscriptionMessage.newBuilder()
                                .setId(call.getId())
                                .setExec(true)
                                .setClose(call.getCancel())
                                .build()),
                states,
                nanoTime,
                random);
    }

    /** Calls a node that is connected to this manager. */
    Conversation<CallFrame, CallFrame> call(CallStart start) {
        return new LegacyCall(start, broker.open(start.getNodeId(), LegacyCall.order(start)));
    }

    /** Whether a leader has refused a call because it has no channel. These are the words of its gRPC server. */
    static boolean lacksChannel(IOException refusal) {
        return String.valueOf(refusal.getMessage()).startsWith("Method not found");
    }

    /** Calls a node through a leader that has no channel. */
    static Conversation<CallFrame, CallFrame> forward(Channel leader, CallStart start) {
        var order = LegacyCall.order(start);
        var call = GrpcConversation.<ExecInput, ExecOutput>open(ExecGrpc.newStub(leader)::ask);
        try {
            call.send(order);
            return new LegacyCall(start, call);
        } catch (IOException e) {
            call.close();
            throw CallRouter.leaderUnavailable(e);
        }
    }

    @Override
    public StreamObserver<ExecOutput> serve(StreamObserver<ExecInput> responses) {
        return broker.accept(responses, ExecOutput::getId);
    }

    /** Passes another manager's messages on unchanged: nodes of all versions understand them. */
    @Override
    public StreamObserver<ExecInput> ask(StreamObserver<ExecOutput> responses) {
        var manager = GrpcConversation.<ExecOutput, ExecInput>serve(responses);
        Thread.ofVirtual().name("exec-ask").start(() -> ask(manager));
        return manager.requests();
    }

    private void ask(Conversation<ExecOutput, ExecInput> manager) {
        try (manager) {
            var first = manager.next().filter(input -> input.hasOrder() || input.hasVolumes());
            if (first.isEmpty()) {
                return;
            }
            var order = first.get();
            var nodeId = order.hasVolumes()
                    ? order.getVolumes().getNodeId()
                    : order.getOrder().getNodeId();
            try {
                Conversation.join(manager, broker.open(nodeId, order));
            } catch (RpcFailure e) {
                var end = ExecEnd.newBuilder().setExitCode(1).setError(e.text());
                manager.send(ExecOutput.newBuilder().setEnd(end).build());
                manager.end();
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a manager disconnected during its request: {0}", e.getMessage());
        }
    }
}

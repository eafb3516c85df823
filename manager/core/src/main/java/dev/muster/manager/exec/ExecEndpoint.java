package dev.muster.manager.exec;

import dev.muster.api.ExecEnd;
import dev.muster.api.ExecGrpc;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOutput;
import dev.muster.pki.Caller;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcFailure;
import dev.muster.wire.GrpcConversation;
import io.grpc.stub.StreamObserver;
import java.io.IOException;

/**
 * The gRPC service by which orders for nodes reach the leader from other managers, and nodes fetch them. Any thread.
 */
public final class ExecEndpoint extends ExecGrpc.ExecImplBase {
    private static final System.Logger LOG = System.getLogger(ExecEndpoint.class.getName());

    private final ExecBroker broker;

    public ExecEndpoint(ExecBroker broker) {
        this.broker = broker;
    }

    @Override
    public StreamObserver<ExecInput> ask(StreamObserver<ExecOutput> answers) {
        var manager = GrpcConversation.<ExecOutput, ExecInput>serve(answers);
        Thread.ofVirtual().name("exec-ask").start(() -> ask(manager));
        return manager.requests();
    }

    private void ask(Conversation<ExecOutput, ExecInput> manager) {
        try (manager) {
            var first = manager.next();
            if (first.isEmpty() || !(first.get().hasOrder() || first.get().hasVolumes())) {
                return;
            }
            try {
                Conversation.join(manager, broker.open(first.get()));
            } catch (RpcFailure e) {
                var end = ExecEnd.newBuilder().setExitCode(1).setError(e.text());
                manager.send(ExecOutput.newBuilder().setEnd(end).build());
                manager.end();
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a manager disconnected during its order: {0}", e.getMessage());
        }
    }

    @Override
    public StreamObserver<ExecOutput> serve(StreamObserver<ExecInput> requests) {
        var nodeId = Caller.current().node().nodeId();
        var node = GrpcConversation.<ExecInput, ExecOutput>serve(requests);
        Thread.ofVirtual().name("exec-serve").start(() -> meet(nodeId, node));
        return node.requests();
    }

    private void meet(String nodeId, Conversation<ExecInput, ExecOutput> node) {
        try {
            var first = node.next();
            if (first.isEmpty() || !broker.arrived(nodeId, first.get().getId(), node)) {
                node.close();
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a node disconnected before it got its order: {0}", e.getMessage());
        }
    }
}

package dev.muster.worker.agent;

import dev.muster.api.LogBrokerGrpc;
import dev.muster.api.NodeChannelGrpc;
import dev.muster.wire.RelayHeaders;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** Asks a manager to relay the calls of one link, and notes what becomes of them. Any thread. */
final class RelayRequest implements ClientInterceptor {
    private static final Set<MethodDescriptor<?, ?>> FOR_USERS =
            Set.of(NodeChannelGrpc.getAcceptMethod(), LogBrokerGrpc.getPublishMethod());

    private final String leader;
    private final AtomicInteger users = new AtomicInteger();
    private volatile boolean granted;

    /** @param leader HOST:PORT; empty to ask for nothing */
    RelayRequest(String leader) {
        this.leader = leader;
    }

    /** Whether the answers come from the leader through the manager, and not from the manager itself. */
    boolean granted() {
        return granted;
    }

    /** Whether the end of the link would interrupt a user, as in {@code exec} or {@code logs --follow}. */
    boolean servesUsers() {
        return users.get() > 0;
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        var call = next.newCall(method, options);
        if (leader.isEmpty()) {
            return call;
        }
        int count = FOR_USERS.contains(method) ? 1 : 0;
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(ClientCall.Listener<R> listener, Metadata headers) {
                headers.put(RelayHeaders.TO, leader);
                users.addAndGet(count);
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onHeaders(Metadata answer) {
                                granted = answer.containsKey(RelayHeaders.TO);
                                super.onHeaders(answer);
                            }

                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                users.addAndGet(-count);
                                super.onClose(status, trailers);
                            }
                        },
                        headers);
            }
        };
    }
}

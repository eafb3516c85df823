package dev.muster.manager.assembly;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the calls of a server that wait for their one answer. Any thread. */
final class UnaryCalls implements ServerInterceptor {
    private final AtomicInteger count = new AtomicInteger();

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        if (call.getMethodDescriptor().getType() == MethodDescriptor.MethodType.UNARY) {
            count.incrementAndGet();
            // gRPC cancels the context of every call that has ended, with or without an answer.
            Context.current().addListener(_ -> count.decrementAndGet(), Runnable::run);
        }
        return next.startCall(call, headers);
    }

    boolean running() {
        return count.get() > 0;
    }
}

package dev.muster.manager.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.DispatcherGrpc;
import dev.muster.api.ReadsGrpc;
import dev.muster.api.SessionMessage;
import dev.muster.api.SessionRequest;
import dev.muster.api.TermRequest;
import dev.muster.api.TermResponse;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class UnaryCallsTest {
    private final CompletableFuture<StreamObserver<TermResponse>> asked = new CompletableFuture<>();

    private final class Reads extends ReadsGrpc.ReadsImplBase {
        @Override
        public void term(TermRequest request, StreamObserver<TermResponse> responses) {
            asked.complete(responses);
        }
    }

    private static final class EndlessSession extends DispatcherGrpc.DispatcherImplBase {
        @Override
        public void session(SessionRequest request, StreamObserver<SessionMessage> responses) {
            responses.onNext(SessionMessage.getDefaultInstance());
        }
    }

    @Test
    void aRequestCountsUntilItsAnswerAndAStreamDoesNot() throws Exception {
        var unary = new UnaryCalls();
        var server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .intercept(unary)
                .addService(new Reads())
                .addService(new EndlessSession())
                .build()
                .start();
        var channel = NettyChannelBuilder.forAddress(server.getListenSockets().getFirst())
                .usePlaintext()
                .build();
        try {
            DispatcherGrpc.newBlockingStub(channel)
                    .session(SessionRequest.getDefaultInstance())
                    .next();
            assertThat(unary.running()).isFalse();

            var answer = ReadsGrpc.newFutureStub(channel).term(TermRequest.getDefaultInstance());
            var responses = asked.get();
            assertThat(unary.running()).isTrue();

            responses.onNext(TermResponse.getDefaultInstance());
            responses.onCompleted();
            answer.get();
            TestNodes.await("the call has ended", () -> !unary.running());
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }
}

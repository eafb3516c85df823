package dev.muster.manager.consensus.membership;

import dev.muster.api.EpochRequest;
import dev.muster.api.EpochResponse;
import dev.muster.api.MembershipGrpc;
import dev.muster.pki.ManagerChannel;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslContext;
import java.util.concurrent.TimeUnit;

/** Asks another manager about itself, on a connection of its own. Any thread. */
final class EpochCall {
    private static final long CALL_SECONDS = 2;

    private EpochCall() {}

    /** @throws io.grpc.StatusRuntimeException if the manager refuses, or does not answer in time */
    static EpochResponse ask(String address, SslContext tls, EventLoopGroup loops) {
        var channel = ManagerChannel.open(address, tls, loops);
        try {
            return MembershipGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)
                    .epoch(EpochRequest.getDefaultInstance());
        } finally {
            channel.shutdownNow();
        }
    }
}

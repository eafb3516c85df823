package dev.muster.manager.assembly;

import dev.muster.api.JoinRaftRequest;
import dev.muster.api.JoinRaftResponse;
import dev.muster.api.MembershipGrpc;
import dev.muster.host.Sleep;
import dev.muster.manager.ManagerFailure;
import dev.muster.pki.ManagerChannel;
import dev.muster.pki.TlsContexts;
import io.grpc.StatusRuntimeException;
import io.netty.channel.EventLoopGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Asks the existing managers to admit this one to the Raft group. Blocks. */
record ManagerJoin(TlsContexts tls, EventLoopGroup loops, LongSupplier nanoTime) {
    private static final long CALL_SECONDS = 5;
    private static final Duration PAUSE = Duration.ofMillis(250);

    /**
     * Asks the managers in turn until one admits this manager: some may not know yet that it is allowed to join.
     *
     * @param managers HOST:PORT of each manager
     * @throws ManagerFailure if none admitted it in time
     */
    JoinRaftResponse ask(List<String> managers, JoinRaftRequest request, Duration timeout) {
        if (managers.isEmpty()) {
            throw new ManagerFailure("no other manager is known that this one could join");
        }
        long deadline = nanoTime.getAsLong() + timeout.toNanos();
        while (true) {
            var answers = new ArrayList<String>();
            for (var address : managers) {
                try {
                    return ask(address, request);
                } catch (StatusRuntimeException e) {
                    answers.add(address + ": " + e.getStatus().getCode() + " "
                            + Objects.requireNonNullElse(e.getStatus().getDescription(), ""));
                }
            }
            if (nanoTime.getAsLong() - deadline >= 0 || !Sleep.trySleep(PAUSE)) {
                throw new ManagerFailure("no manager accepted the request to join: " + String.join("; ", answers));
            }
        }
    }

    private JoinRaftResponse ask(String address, JoinRaftRequest request) {
        var channel = ManagerChannel.open(address, tls.client(), loops);
        try {
            return MembershipGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)
                    .joinRaft(request);
        } finally {
            channel.shutdownNow();
        }
    }
}

package dev.muster.worker.agent;

import dev.muster.api.LeaderNotice;
import dev.muster.api.LeadersGrpc;
import dev.muster.api.WatchLeaderRequest;
import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** What one manager says about the leader. The stream ends with its connection. One thread renews it; any may read. */
final class LeaderWatch implements StreamObserver<LeaderNotice> {

    private final AtomicBoolean open = new AtomicBoolean();
    private volatile Consumer<LeaderNotice> listener = _ -> {};
    private volatile String leader = "";

    /** Opens the stream unless it is open. It waits for the connection. */
    void renew(Channel channel, Consumer<LeaderNotice> listener) {
        if (!open.getAndSet(true)) {
            this.listener = listener;
            LeadersGrpc.newStub(channel).withWaitForReady().watch(WatchLeaderRequest.getDefaultInstance(), this);
        }
    }

    /** HOST:PORT of the leader; empty if the manager hears none, or does not tell. */
    String leader() {
        return leader;
    }

    @Override
    public void onNext(LeaderNotice notice) {
        listener.accept(notice);
        leader = notice.getAddress();
    }

    @Override
    public void onError(Throwable failure) {
        onCompleted();
    }

    @Override
    public void onCompleted() {
        leader = "";
        open.set(false);
    }
}

package dev.muster.bench.fleet;

import dev.muster.api.NodeDescription;
import dev.muster.api.label.IngressLabel;
import dev.muster.pki.ManagerChannel;
import dev.muster.pki.NodeIdentity;
import dev.muster.pki.TlsContexts;
import dev.muster.worker.agent.LinkFailure;
import dev.muster.worker.agent.ManagerSearch;
import io.grpc.Attributes;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.SslContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A worker without containers or kernel tables. It runs one session after another, and looks for the leader as a real
 * agent does. Only the fleet's thread uses this.
 */
final class SimulatedNode {
    private final Fleet fleet;
    private final NodeIdentity identity;
    private final SslContext tls;
    private final InetAddress address;
    private final NodeDescription description;
    final ManagerSearch search;
    final SimulatedTasks tasks;
    final SimulatedTables tables;

    /** Completed by the first session. Any thread may wait for it. */
    final CompletableFuture<Boolean> joined = new CompletableFuture<>();

    private Optional<SimulatedSession> session = Optional.empty();
    private boolean killed;
    private boolean cut;

    SimulatedNode(Fleet fleet, NodeIdentity identity, InetAddress address, NodeDescription description) {
        this.fleet = fleet;
        this.identity = identity;
        this.tls = new TlsContexts(identity, fleet.clock()).client();
        this.address = address;
        this.description = description;
        this.search =
                new ManagerSearch(fleet.managers(), this::channel, () -> identity, fleet.nanoTime(), fleet.random());
        this.tasks = new SimulatedTasks(fleet, () -> session.ifPresent(SimulatedSession::report));
        this.tables = new SimulatedTables(fleet.rows());
    }

    NodeIdentity identity() {
        return identity;
    }

    boolean servesPublishedPorts() {
        return Boolean.parseBoolean(description.getEngineLabelsOrThrow(IngressLabel.LABEL.key()));
    }

    void connect() {
        if (!killed) {
            var link = search.next();
            if (cut) {
                link.close();
                unreachable();
                return;
            }
            var next = new SimulatedSession(fleet, this, link);
            session = Optional.of(next);
            next.register(description);
        }
    }

    /** An agent's channel, but from this node's address, and with its callbacks on the fleet's thread. */
    private ManagedChannel channel(String manager) {
        return ManagerChannel.ofAgent(manager, tls, fleet.loop())
                .localSocketPicker(new NettyChannelBuilder.LocalSocketPicker() {
                    @Override
                    public SocketAddress createSocketAddress(SocketAddress remote, Attributes attributes) {
                        return new InetSocketAddress(address, 0);
                    }
                })
                .executor(fleet::execute)
                .disableRetry()
                .build();
    }

    void failed(LinkFailure failure) {
        session = Optional.empty();
        fleet.after(search.failed(failure), this::connect);
    }

    /** The term of the leader whose assignments the node follows; 0 if there is none. */
    long term() {
        return session.map(SimulatedSession::term).orElse(0L);
    }

    /** Drops the connections. All attempts fail until it is called with false. */
    void cutOff(boolean isCut) {
        cut = isCut;
        if (cut && session.isPresent()) {
            session.get().close();
            search.disconnect();
            unreachable();
        }
    }

    private void unreachable() {
        failed(LinkFailure.of("any", Status.UNAVAILABLE.asRuntimeException()));
    }

    /** Drops the connections for good. */
    void kill() {
        killed = true;
        session.ifPresent(SimulatedSession::close);
        search.disconnect();
        session = Optional.empty();
    }
}

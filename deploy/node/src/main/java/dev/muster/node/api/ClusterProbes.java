package dev.muster.node.api;

import dev.muster.api.NewHost;
import dev.muster.api.NodeRole;
import dev.muster.api.PortProbeSpec;
import dev.muster.api.PortReport;
import dev.muster.api.ProbeClusterRequest;
import dev.muster.api.ProbeClusterResponse;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.net.preflight.PortProbe;
import dev.muster.node.host.Host;
import dev.muster.node.host.HostPort;
import dev.muster.node.member.ClusterPart;
import dev.muster.node.member.Membership;
import dev.muster.node.member.Memberships;
import dev.muster.pki.ManagerAddress;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.LocalConversation;
import dev.muster.rpc.RpcCode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;

/** This host's side of the port check, before it joins a cluster. The check ends with its caller's connection. Any thread. */
final class ClusterProbes {
    private static final System.Logger LOG = System.getLogger(ClusterProbes.class.getName());

    /** One is enough, but that of a caller who has just gone may still be ending. */
    private static final int MAX = 2;

    private final Host host;
    private final ClusterPart part;
    private final Semaphore permits = new Semaphore(MAX);

    ClusterProbes(Host host, ClusterPart part) {
        this.host = host;
        this.part = part;
    }

    Conversation<ProbeClusterRequest, ProbeClusterResponse> open(ProbeClusterRequest request) {
        part.requireNone();
        var membership = membership(request.getAdvertiseAddress());
        var ready = NewHost.newBuilder()
                .setSeed(host.sources().secureRandom().nextLong())
                .setDataPathAddress(membership.dataPathAddress())
                .setOpensFirewall(host.options().openFirewall);
        var listeners = new ArrayList<InetSocketAddress>();
        if (request.getRole() == NodeRole.ROLE_MANAGER) {
            var listen = HostPort.parse(membership.listenAddress(), ManagerAddress.DEFAULT_PORT);
            var advertised = HostPort.parse(membership.advertiseAddress(), ManagerAddress.DEFAULT_PORT);
            int raft = host.options().raftPort;
            List.of(listen.port(), raft).forEach(port -> listeners.add(new InetSocketAddress(listen.host(), port)));
            ready.addEndpoints(advertised.toString()).addEndpoints(new HostPort(advertised.host(), raft).toString());
        }
        var spec = PortProbeSpec.newBuilder()
                .setSeed(ready.getSeed())
                .setAddress(ready.getDataPathAddress())
                .setDataPathPort(request.getDataPathPort())
                .addAllPeers(request.getPeersList())
                .addAllEndpoints(request.getEndpointsList());
        if (!permits.tryAcquire()) {
            throw new ControlFailure(RpcCode.RESOURCE_EXHAUSTED, "the ports of this host are already being tested");
        }
        try {
            var probe = PortProbe.open(spec.build(), listeners);
            var both = LocalConversation.<ProbeClusterRequest, ProbeClusterResponse>open();
            Thread.ofVirtual().name("port-check").start(() -> serve(probe, ready.build(), both.answering()));
            return both.asking();
        } catch (RuntimeException e) {
            permits.release();
            throw e;
        }
    }

    /** The addresses that a join would take. */
    private Membership membership(String advertise) {
        try {
            return Memberships.of(host, "", advertise, "");
        } catch (IllegalArgumentException e) {
            throw ControlFailure.invalid(String.valueOf(e.getMessage()));
        }
    }

    private void serve(PortProbe probe, NewHost ready, Conversation<ProbeClusterResponse, ProbeClusterRequest> caller) {
        try (caller) {
            PortReport report;
            try (probe) {
                caller.send(ProbeClusterResponse.newBuilder().setReady(ready).build());
                var asked = new FutureTask<>(caller::next);
                Thread.ofVirtual().name("port-check-caller").start(asked);
                if (!probe.sendUntil(asked::isDone) || asked.state() == FutureTask.State.FAILED) {
                    return;
                }
                report = probe.finish();
            } finally {
                permits.release();
            }
            caller.send(ProbeClusterResponse.newBuilder().setReport(report).build());
            caller.end();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a port check was aborted: {0}", e.getMessage());
        }
    }
}

package dev.muster.manager.security.access;

import dev.muster.api.NodeRole;
import dev.muster.pki.Caller;
import dev.muster.pki.PeerIdentity;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import java.util.Objects;
import java.util.Optional;

/**
 * The calls that a follower makes for an agent. They have names of their own, so the leader cannot take
 * them as the follower's, and no manager relays them again. Pure.
 */
public final class RelayedCalls {
    private static final String PREFIX = "relayed.";
    private static final Metadata.Key<String> NODE = Metadata.Key.of("muster-node", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> ADDRESS =
            Metadata.Key.of("muster-node-address", Metadata.ASCII_STRING_MARSHALLER);

    private RelayedCalls() {}

    /** The relayed form of a call. */
    public static <Q, R> MethodDescriptor<Q, R> of(MethodDescriptor<Q, R> method) {
        return method.toBuilder()
                .setFullMethodName(PREFIX + method.getFullMethodName())
                .build();
    }

    /** The service under its relayed name, with only the calls that may be relayed. */
    public static ServerServiceDefinition of(ServerServiceDefinition service) {
        var relayed = ServerServiceDefinition.builder(
                PREFIX + service.getServiceDescriptor().getName());
        for (var method : service.getMethods()) {
            if (AccessRules.mayBeRelayed(method.getMethodDescriptor().getFullMethodName())) {
                add(relayed, method);
            }
        }
        return relayed.build();
    }

    private static <Q, R> void add(ServerServiceDefinition.Builder service, ServerMethodDefinition<Q, R> method) {
        service.addMethod(of(method.getMethodDescriptor()), method.getServerCallHandler());
    }

    static boolean isRelayed(String name) {
        return name.startsWith(PREFIX);
    }

    /** The name under which the agent has made a call. */
    public static String original(String name) {
        return isRelayed(name) ? name.substring(PREFIX.length()) : name;
    }

    /** All headers of a relayed call. None of the agent's own is passed on. */
    public static Metadata naming(Caller agent) {
        var headers = new Metadata();
        headers.put(NODE, agent.node().nodeId());
        // The follower's own agent may come over loopback, which says nothing about its host.
        if (!agent.address().startsWith("127.")) {
            headers.put(ADDRESS, agent.address());
        }
        return headers;
    }

    /** The agent that a follower names. It has the rights of a worker, whatever its node is. */
    static Caller named(Metadata headers, Caller follower) {
        var nodeId = headers.get(NODE);
        var address = Objects.requireNonNullElse(headers.get(ADDRESS), follower.address());
        if (nodeId == null || nodeId.isEmpty()) {
            return new Caller(Optional.empty(), address);
        }
        return new Caller(
                follower.identity().map(peer -> new PeerIdentity(nodeId, NodeRole.ROLE_WORKER, peer.clusterId())),
                address);
    }
}

package dev.muster.worker.agent;

import dev.muster.pki.ManagerChannel;
import dev.muster.pki.TlsContexts;
import io.grpc.ManagedChannel;
import io.netty.channel.EventLoopGroup;

/**
 * Opens channels to managers, with the node's current certificate.
 *
 * @param loops an epoll group; outlives the links
 */
public record ManagerLinks(TlsContexts tls, EventLoopGroup loops) {

    ManagedChannel open(String address) {
        return ManagerChannel.ofAgent(address, tls.client(), loops).build();
    }
}

package dev.muster.manager.consensus.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.Socket;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class EventLoopsTest {
    private static final InetSocketAddress ALL_IPV4 = new InetSocketAddress(InetAddress.ofLiteral("0.0.0.0"), 0);
    private static final InetAddress IPV6 = InetAddress.ofLiteral("::1");

    @Test
    void aServerOnAllIpv4AddressesRefusesIpv6() throws Exception {
        assumeTrue(NetworkInterface.getByInetAddress(IPV6) != null, "needs IPv6 on the loopback interface");

        assertThat(accepts(NettyServerBuilder.forAddress(ALL_IPV4), IPV6))
                .as("the fault")
                .isTrue();
        try (var loops = new EventLoops()) {
            assertThat(accepts(loops.serve(NettyServerBuilder.forAddress(ALL_IPV4)), IPV6))
                    .isFalse();
            assertThat(accepts(
                            loops.serve(NettyServerBuilder.forAddress(ALL_IPV4)), InetAddress.ofLiteral("127.0.0.1")))
                    .isTrue();
        }
    }

    private static boolean accepts(NettyServerBuilder builder, InetAddress address)
            throws IOException, InterruptedException {
        var server = builder.build().start();
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(address, server.getPort()));
            return true;
        } catch (ConnectException e) {
            return false;
        } finally {
            server.shutdownNow().awaitTermination();
        }
    }
}

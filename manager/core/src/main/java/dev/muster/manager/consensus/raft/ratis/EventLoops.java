package dev.muster.manager.consensus.raft.ratis;

import java.nio.channels.spi.SelectorProvider;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.ServerChannel;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.Epoll;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.EpollServerSocketChannel;
import org.apache.ratis.thirdparty.io.netty.channel.socket.InternetProtocolFamily;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioServerSocketChannel;
import org.apache.ratis.util.NettyUtils;

/**
 * The threads that move a member's bytes: these for its server, and gRPC's shared ones for its calls. Any thread.
 *
 * <p>Fault of Ratis 3.3.0: on 0.0.0.0 it accepts IPv6 too, past the guards and firewall rules, which cover IPv4. gRPC
 * accepts another kind of socket only together with event loops.
 *
 * <p>It can go when Ratis can listen on IPv4 alone, so that {@code EventLoopsTest} passes without it.
 * {@code ManagerNodeCloseTest} checks that the threads end.
 */
public final class EventLoops implements AutoCloseable {
    private static final int THREADS = 2;

    static {
        // The size of gRPC's shared group, which would be twice the number of cores. Netty reads it once.
        System.setProperty("org.apache.ratis.thirdparty.io.netty.eventLoopThreads", Integer.toString(THREADS));
    }

    private final EventLoopGroup group = NettyUtils.newEventLoopGroup("ratis-server", THREADS, true);

    /** Lets a server run on these threads. */
    public NettyServerBuilder serve(NettyServerBuilder server) {
        return server.bossEventLoopGroup(group).workerEventLoopGroup(group).channelFactory(EventLoops::ipv4Listener);
    }

    /** The channel must fit the event loops, which are epoll's if that is available. */
    private static ServerChannel ipv4Listener() {
        return Epoll.isAvailable()
                ? new EpollServerSocketChannel(InternetProtocolFamily.IPv4)
                : new NioServerSocketChannel(SelectorProvider.provider(), InternetProtocolFamily.IPv4);
    }

    /** To be called after the server is closed. */
    @Override
    public void close() {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
}

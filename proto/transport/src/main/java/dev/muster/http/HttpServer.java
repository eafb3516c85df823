package dev.muster.http;

import dev.muster.host.AtomicFiles;
import dev.muster.host.ThreadPriority;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketProtocolFamily;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.handler.ssl.SniHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.util.Mapping;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Serves one {@link Handler}. Thread-safe. The server has its own event loop for I/O, and each request has a virtual
 * thread. Listeners for different groups of users are separate servers, so that one cannot delay the other.
 *
 * <p>A unix socket is for root and at most one group (set before anyone can connect), and its clients may do everything.
 * Connections from a network are limited in number ({@link ConnectionLimits}), and are closed if they send no request.
 */
public final class HttpServer implements AutoCloseable {
    /** The JDK's own limit for a message of the handshake. */
    private static final int MAX_HELLO_BYTES = 32 * 1024;

    private final EventLoopGroup events = new MultiThreadIoEventLoopGroup(1, PersistentEpoll.factory());
    private final ExecutorService handlers = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("http-", 0).factory());
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final ConnectionLimits limits = new ConnectionLimits();
    private final HttpProtocol protocol;

    public HttpServer(Handler root) {
        this.protocol = new HttpProtocol(root, handlers);
    }

    /**
     * Prefers the thread that accepts connections. Otherwise a busy host leaves them in the kernel's backlog, where no limit
     * refuses a change and no read passes it. Only for listeners that strangers cannot reach.
     */
    public void raisePriority() {
        events.execute(ThreadPriority::raise);
    }

    /** Listens on a unix socket that only its owner may use. */
    public void listen(Path socket) {
        listen(socket, Optional.empty());
    }

    /**
     * Listens on a unix socket; a stale socket file is replaced.
     *
     * @param group may use the socket too
     * @throws UncheckedIOException when the path is in use by a live listener, too long, or not writable
     */
    public synchronized void listen(Path socket, Optional<GroupPrincipal> group) {
        // Bind in a private directory: a new socket is open to everyone until its mode is set.
        Path privateDirectory = socket.resolveSibling(".new");
        Path temporary = privateDirectory.resolve("s");
        try {
            if (hasListener(socket)) {
                throw new IOException("another program is listening there");
            }
            Files.deleteIfExists(temporary);
            Files.deleteIfExists(privateDirectory);
            Files.createDirectory(privateDirectory, AtomicFiles.mode("rwx------"));
            bind(
                    EpollServerDomainSocketChannel::new,
                    new DomainSocketAddress(temporary.toString()),
                    channel -> serve(channel, Optional.empty()));
            var file = Files.getFileAttributeView(temporary, PosixFileAttributeView.class);
            if (group.isPresent()) {
                file.setGroup(group.get());
            }
            file.setPermissions(PosixFilePermissions.fromString(group.isPresent() ? "rw-rw----" : "rw-------"));
            AtomicFiles.rename(temporary, socket);
            Files.delete(privateDirectory);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen on " + socket + ": " + e.getMessage(), e);
        }
    }

    private static boolean hasListener(Path socket) {
        try (var _ = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /**
     * Listens on TCP with TLS.
     *
     * @param tls called for each connection
     * @return the bound address, with the port that was chosen where 0 was asked for
     */
    public synchronized InetSocketAddress listen(InetSocketAddress address, Supplier<SslContext> tls) {
        return bind(
                address,
                _ -> false,
                channel -> channel.pipeline().addLast(tls.get().newHandler(channel.alloc())));
    }

    /**
     * Listens on TCP with TLS, with a certificate that depends on the name for which a client asks.
     *
     * @param tls gets the name in lower case, or "" from a client that sends none
     * @param proxies the addresses that are exempt from the limit per address, because many users share them
     */
    public synchronized InetSocketAddress listenByName(
            InetSocketAddress address, Function<String, SslContext> tls, Predicate<InetAddress> proxies) {
        Mapping<String, SslContext> byName = name -> tls.apply(name == null ? "" : name);
        return bind(
                address,
                proxies,
                channel -> channel.pipeline()
                        .addLast(new SniHandler(
                                byName,
                                MAX_HELLO_BYTES,
                                ClientTimeouts.USUAL.head().toMillis())));
    }

    /**
     * Listens on TCP without TLS, for data that is not secret on its network.
     *
     * @return the bound address, as above
     */
    public synchronized InetSocketAddress listenInClear(InetSocketAddress address) {
        return bind(address, _ -> false, _ -> {});
    }

    /** @param first prepares a connection for HTTP */
    private InetSocketAddress bind(InetSocketAddress address, Predicate<InetAddress> proxies, Consumer<Channel> first) {
        try {
            return (InetSocketAddress) bind(HttpServer::ipv4Listener, address, channel -> {
                        if (admit(channel, proxies)) {
                            first.accept(channel);
                            serve(channel, Optional.of(ClientTimeouts.USUAL));
                        } else {
                            Connection.ignoreResult(channel.close());
                        }
                    })
                    .localAddress();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen on " + address + ": " + e.getMessage(), e);
        }
    }

    /** Netty's default socket would accept IPv6 on 0.0.0.0 too, past the guards and firewall rules, which cover IPv4. */
    private static ServerChannel ipv4Listener() {
        return new EpollServerSocketChannel(SocketProtocolFamily.INET);
    }

    private boolean admit(Channel channel, Predicate<InetAddress> proxies) {
        if (!(channel.remoteAddress() instanceof InetSocketAddress peer)) {
            return false;
        }
        InetAddress from = peer.getAddress();
        boolean entered = proxies.test(from) ? limits.enterByProxy(from) : limits.enter(from);
        if (entered) {
            Connection.ignoreResult(channel.closeFuture().addListener(_ -> limits.leave(from)));
        }
        return entered;
    }

    private void serve(Channel channel, Optional<ClientTimeouts> timeouts) {
        protocol.install(channel, timeouts);
        connections.add(channel);
    }

    private Channel bind(ChannelFactory<ServerChannel> listener, SocketAddress address, Consumer<Channel> initializer)
            throws IOException {
        var bound = new ServerBootstrap()
                .group(events)
                .channelFactory(listener)
                .childOption(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        initializer.accept(channel);
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(bound.cause().getMessage(), bound.cause());
        }
        connections.add(bound.channel());
        return bound.channel();
    }

    /** Stops listening and closes open connections. A socket file stays, so that containers can still mount it. */
    @Override
    public synchronized void close() {
        connections.close().awaitUninterruptibly();
        handlers.shutdownNow();
        try {
            // Interrupted handlers still close their streams, and Netty logs an error if its threads are gone by then.
            var _ = handlers.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        events.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}

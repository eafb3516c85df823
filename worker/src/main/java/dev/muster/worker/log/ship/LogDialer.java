package dev.muster.worker.log.ship;

import dev.muster.api.log.LogTarget;
import dev.muster.api.log.LogTarget.Transport;
import dev.muster.dial.HostAuthorities;
import dev.muster.pki.Pem;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.SocketProtocolFamily;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.random.RandomGenerator.SplittableGenerator;

/** Connects to log servers. Its event loop is created at the first connection. Any thread. */
public final class LogDialer implements AutoCloseable {

    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(10);

    /** Unsent data in the kernel is lost with the connection, so the limit is small. */
    private static final long MAX_UNSENT_BYTES = 16 << 10;

    private static final int MAX_PEM_BYTES = 1 << 20;

    private final SplittableGenerator random;
    private Optional<EventLoopGroup> events = Optional.empty();

    public LogDialer(SplittableGenerator random) {
        this.random = random;
    }

    /** Resolves the host's name, and reads the TLS files, for each connection. Tries all addresses. */
    public LogConnection open(LogTarget target, LogOrigin origin) throws IOException, InterruptedException {
        var address = target.address();
        if (address.port() == 0) {
            return open(new DomainSocketAddress(address.place()), target, origin);
        }
        return openAny(List.of(InetAddress.getAllByName(address.place())), target, origin);
    }

    /** Tries the addresses in order. If all fail, it throws the first failure. */
    LogConnection openAny(List<InetAddress> addresses, LogTarget target, LogOrigin origin)
            throws IOException, InterruptedException {
        Optional<IOException> first = Optional.empty();
        for (var each : addresses) {
            try {
                return open(new InetSocketAddress(each, target.address().port()), target, origin);
            } catch (IOException e) {
                first = first.or(() -> Optional.of(e));
            }
        }
        throw first.orElseThrow();
    }

    private LogConnection open(SocketAddress server, LogTarget target, LogOrigin origin)
            throws IOException, InterruptedException {
        var address = target.address();
        var family = server instanceof InetSocketAddress inet && inet.getAddress() instanceof Inet6Address
                ? SocketProtocolFamily.INET6
                : SocketProtocolFamily.INET;
        var answers = new LogConnection.Answers();
        var connecting = bootstrap(address.transport(), family).handler(answers).connect(server);
        var connection =
                new LogConnection(connecting.channel(), answers, target, LineFormat.of(target, origin, split()));
        try {
            connection.await(connecting, CONNECT_LIMIT);
            if (address.transport() == Transport.TLS) {
                var tls = tls(target.tls()).newHandler(connecting.channel().alloc(), address.place(), address.port());
                connecting.channel().pipeline().addFirst(tls);
                connection.await(tls.handshakeFuture(), CONNECT_LIMIT);
            }
            return connection;
        } catch (IOException | InterruptedException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private synchronized RandomGenerator split() {
        return random.split();
    }

    private synchronized Bootstrap bootstrap(Transport transport, SocketProtocolFamily family) {
        var group = events.orElseGet(() -> new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory()));
        events = Optional.of(group);
        var bootstrap = new Bootstrap().group(group);
        return switch (transport) {
            case TCP, TLS ->
                bootstrap
                        .channelFactory(() -> new EpollSocketChannel(family))
                        .option(ChannelOption.SO_KEEPALIVE, true)
                        .option(EpollChannelOption.TCP_NOTSENT_LOWAT, MAX_UNSENT_BYTES);
            case UDP -> bootstrap.channelFactory(() -> new EpollDatagramChannel(family));
            case UNIX -> bootstrap.channel(EpollDomainSocketChannel.class);
            case UNIXGRAM -> bootstrap.channel(EpollDomainDatagramChannel.class);
        };
    }

    private static SslContext tls(LogTarget.Tls files) throws IOException {
        var tls = SslContextBuilder.forClient().sslProvider(SslProvider.JDK).endpointIdentificationAlgorithm("HTTPS");
        if (files.skipVerify()) {
            tls.trustManager(InsecureTrustManagerFactory.INSTANCE).endpointIdentificationAlgorithm(null);
        } else if (!files.authority().isEmpty()) {
            tls.trustManager(Pem.readCertificates(read(files.authority())));
        } else {
            tls.trustManager(HostAuthorities.trust(List.of()));
        }
        if (!files.key().isEmpty()) {
            tls.keyManager(Pem.readSigningKey(read(files.key())), Pem.readCertificates(read(files.certificate())));
        }
        return tls.build();
    }

    private static byte[] read(String file) throws IOException {
        if (!Files.isRegularFile(Path.of(file))) {
            throw new IOException("there is no file " + file + " on this node");
        }
        try (var in = Files.newInputStream(Path.of(file))) {
            return in.readNBytes(MAX_PEM_BYTES);
        }
    }

    @Override
    public synchronized void close() {
        events.ifPresent(
                group -> group.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly());
    }
}

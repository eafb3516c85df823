package dev.muster.net.dns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which of several servers' answers is used. */
@InLab
final class ForwardTest {
    private static final String NAME = "example.known";

    /** A process that has IPv6 switched off, as the daemon has: the JDK throws an exception other than IOException. */
    private static final class WithoutIpv6 implements Forward.Origin {
        @Override
        public DatagramChannel datagram(InetAddress server) throws IOException {
            if (server instanceof Inet6Address) {
                throw new UnsupportedOperationException("IPv6 not available");
            }
            return DatagramChannel.open();
        }

        @Override
        public SocketChannel stream(InetAddress server) throws IOException {
            throw new UnsupportedOperationException("not asked for");
        }
    }

    /** The answer's code, in a namespace where {@link OutsideDns} may listen. */
    private static int ask(NetworkNamespace from, String... servers) throws InterruptedException {
        return ask(System::nanoTime, from, servers);
    }

    private static int ask(LongSupplier nanoClock, NetworkNamespace from, String... servers)
            throws InterruptedException {
        var loop = new Loop(nanoClock);
        var answers = new ArrayBlockingQueue<ByteBuffer>(2);
        var message = ByteBuffer.wrap(DnsClient.query(NAME, DnsClient.A, 0));
        var request = new Forward.Request(
                DnsMessage.parse(message).orElseThrow(),
                message,
                false,
                List.of(servers).stream().map(InetAddress::ofLiteral).toList(),
                new WithoutIpv6(),
                7);
        from.thread("resolver", loop::run).start();
        loop.execute(() -> new Forward(loop, request, answers::add).start());
        var answer = answers.poll(1, TimeUnit.MINUTES);
        loop.close();
        assertThat(answer).isNotNull();
        return DnsMessage.code(answer);
    }

    @Test
    void aServerThatCannotBeAskedIsPassedOver() throws InterruptedException {
        try (var lab = Lab.open();
                var outside = OutsideDns.start(lab.outside(), Lab.GATEWAY)) {
            var host = lab.host("a", "10.88.0.1");
            assertThat(ask(host, "2001:db8::53", Lab.GATEWAY)).isEqualTo(DnsMessage.NOERROR);
            assertThat(ask(host, "2001:db8::53")).isEqualTo(DnsMessage.SERVFAIL);
            assertThat(outside.queries()).isEqualTo(1);
        }
    }

    @Test
    @Tag("group.networks")
    void aSlowServerIsHeardThoughTheNextOneIsAsked() throws InterruptedException {
        try (var lab = Lab.open();
                var outside = OutsideDns.start(lab.outside(), Lab.GATEWAY)) {
            var host = lab.host("a", "10.88.0.1");
            outside.delay(1500);
            assertThat(ask(host, Lab.GATEWAY, "10.88.0.77")).isEqualTo(DnsMessage.NOERROR);
        }
    }

    /** The clock stands still, so no timeout can bring the answer. */
    @Test
    void aServerWithAClosedPortCostsNoWait() throws InterruptedException {
        try (var lab = Lab.open()) {
            assertThat(ask(() -> 0, lab.host("a", "10.88.0.1"), Lab.GATEWAY)).isEqualTo(DnsMessage.SERVFAIL);
        }
    }
}

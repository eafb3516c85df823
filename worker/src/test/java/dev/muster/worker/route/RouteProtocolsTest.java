package dev.muster.worker.route;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Route;
import dev.muster.pki.Pem;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import javax.net.ServerSocketFactory;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the proxy speaks with load balancers in front of it, and with the tasks behind it. */
@Tag("kernel")
class RouteProtocolsTest {
    private static final String HEALTH = "10.0.0.1/.well-known/muster/health";
    private static final String BALANCER = "127.0.0.60";

    @AutoClose
    private ProxyLab lab;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        lab = new ProxyLab(directory);
        lab.task(2, "web");
        lab.add(lab.route("a.test", "web").addAllow("192.0.2.7/32"));
        lab.add(lab.route("tls.test", "web").setTls(Route.Tls.INTERNAL));
        lab.certify("tls.test");
    }

    @Test
    void theHealthCheckFailsWhileTheNodeDrainsOrShutsDown() throws Exception {
        lab.settings.setDraining(true);
        lab.reload();
        long pid = lab.pid();
        assertThat(lab.get(HEALTH).status()).isEqualTo(503);

        lab.settings.setDraining(false);
        lab.assign();
        lab.await(() -> lab.get(HEALTH).status() == 200);

        lab.proxy.stop();
        assertThat(lab.get(HEALTH).status()).as("while the daemon restarts").isEqualTo(200);
        lab.proxy.drain();
        assertThat(lab.get(HEALTH).status()).isEqualTo(503);

        lab.proxy = lab.newProxy();
        lab.proxy.assign(lab.proxy.resume(), lab::tables, () -> {});
        lab.await(() -> lab.get(HEALTH).status() == 200);
        assertThat(lab.pid()).isEqualTo(pid);
    }

    @Test
    void believesTheProxyHeaderOnlyFromItsSubnets() throws Exception {
        lab.settings.addProxyProtocol(BALANCER + "/32");
        lab.reload();

        assertThat(proxied(BALANCER, "192.0.2.7", "a.test/", "X-Forwarded-For: 10.0.0.1")
                        .body())
                .contains("x-real-ip: 192.0.2.7", "x-forwarded-for: 192.0.2.7", "x-forwarded-port: 80\r")
                .doesNotContain("10.0.0.1");
        assertThat(proxied(BALANCER, "192.0.2.8", "a.test/").status()).isEqualTo(403);
        assertThat(proxied(BALANCER, "192.0.2.8", "tls.test/").outcome()).isEqualTo("308 https://tls.test/");
        assertThatThrownBy(() -> lab.getFrom(BALANCER, "a.test/")).isInstanceOf(IOException.class);

        assertThat(proxied("127.0.0.1", "192.0.2.7", "a.test/").status()).isEqualTo(400);
        assertThat(lab.get("tls.test/").outcome())
                .isEqualTo("308 https://tls.test:" + lab.settings.getHttpsPort() + "/");
    }

    private ProxyLab.Answer proxied(String from, String client, String address, String... headers) throws IOException {
        try (var socket = lab.connect(from)) {
            socket.getOutputStream().write(("PROXY TCP4 " + client + " 192.0.2.1 5000 80\r\n").getBytes(UTF_8));
            return ProxyLab.send(socket, "GET", address, headers);
        }
    }

    @Test
    void reachesTasksThatSpeakOnlyHttps() throws Exception {
        lab.add(lab.route("s.test", "secure").setTaskTls(true));
        lab.task(3, "secure", tlsSockets());
        lab.reload();
        long pid = lab.pid();
        assertThat(lab.get("s.test/").outcome()).isEqualTo("task 3");

        lab.task(4, "secure", tlsSockets());
        lab.tasks.remove(3);
        lab.assign();

        assertThat(lab.get("s.test/").outcome()).isEqualTo("task 4");
        assertThat(lab.pid()).isEqualTo(pid);
    }

    /** With a certificate that signs itself, for another name. */
    private ServerSocketFactory tlsSockets() throws Exception {
        var host = lab.hosts.get("tls.test");
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(
                "task",
                Pem.readSigningKey(host.getKeyPem().getBytes(UTF_8)),
                new char[0],
                Pem.readCertificates(host.getChainPem().getBytes(UTF_8)).toArray(Certificate[]::new));
        var keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        var context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context.getServerSocketFactory();
    }

    @ParameterizedTest
    @ValueSource(ints = {60 * 1024, 128 * 1024})
    void passesHeadersUpToTheLimitThatIsSet(int limit) throws IOException {
        lab.settings.setMaxHeaderBytes(limit);
        lab.task(7, "large");
        lab.add(lab.route("large.test", "large"));
        lab.reload();
        var answer = lab.get("large.test/large", ProxyLab.LARGE_HEADERS.strip());
        assertThat(answer.header("x-large")).hasSize(490);
        assertThat(answer.body()).contains(ProxyLab.LARGE_HEADERS);
        assertThat(lab.get("large.test/", "Cookie: a=" + "a".repeat(limit - 100))
                        .status())
                .isEqualTo(200);
        assertThat(lab.get("large.test/" + "a".repeat(16_000)).status()).isEqualTo(200);
        assertThat(lab.get("large.test/" + ";".repeat(17_000)).status()).isEqualTo(414);
    }
}

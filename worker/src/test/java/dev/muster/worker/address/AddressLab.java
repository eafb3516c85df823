package dev.muster.worker.address;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.AddressReport;
import dev.muster.api.AddressReport.Role;
import dev.muster.api.FloatingAddress;
import dev.muster.api.Ids;
import dev.muster.api.Node;
import dev.muster.api.SessionMessage;
import dev.muster.host.Program;
import dev.muster.host.RunningProgram;
import dev.muster.host.SearchPath;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.worker.route.RouteProxy;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/** Three candidates and a client on one bridge, each in a network namespace. Each candidate answers each byte with its number. */
final class AddressLab implements AutoCloseable {
    static final List<Integer> HOSTS = List.of(1, 2, 3);
    static final String IPV4 = "192.0.2.100";
    static final String IPV6 = "2001:db8::100";
    static final int CLIENT = 0;
    private static final int PORT = 7000;

    final FloatingAddress.Builder address =
            FloatingAddress.newBuilder().setId("a".repeat(Ids.LENGTH)).setRouterId(211);
    final List<String> fenced = new ArrayList<>();
    private final Path directory;
    private final List<RunningProgram> holders = new ArrayList<>();
    private final Map<Integer, FloatingAddresses> daemons = new HashMap<>();
    private final List<Closeable> sockets = new ArrayList<>();

    AddressLab(Path directory) throws IOException {
        this.directory = directory;
        address.getSpecBuilder().setName("web").addAddresses(IPV4).addAddresses(IPV6);
        holders.add(Program.holdNamespaces("unshare", "--net"));
        sh(
                CLIENT,
                "ip link add eth0 up type bridge mcast_snooping 0; ip address add 192.0.2.9/24 dev eth0; ip address add 2001:db8::9/64 dev eth0 nodad");
        for (int host : HOSTS) {
            holders.add(Program.holdNamespaces("unshare", "--net"));
            sh(
                    CLIENT,
                    "ip link add p%s up master eth0 type veth peer name eth0 netns %s"
                            .formatted(host, holders.get(host).handle().pid()));
            sh(
                    host,
                    "ip link set lo up; ip link set eth0 up; ip address add 192.0.2.%1$s/24 dev eth0; ip address add 2001:db8::%1$s/64 dev eth0 nodad"
                            .formatted(host));
            address.addCandidatesBuilder()
                    .setNodeId("n" + host)
                    .setDataPathAddress("192.0.2." + host)
                    .setAdmitted(true);
            daemons.put(host, newDaemon(host));
            serve(host);
        }
    }

    private NetworkNamespace namespace(int host) {
        return NetworkNamespace.open(
                Path.of("/proc/" + holders.get(host).handle().pid() + "/ns/net"));
    }

    String sh(int host, String line) throws IOException {
        return new Program(
                        "nsenter",
                        "--net",
                        "--target",
                        "" + holders.get(host).handle().pid(),
                        "sh",
                        "-ec",
                        line)
                .answer(Duration.ofSeconds(30));
    }

    Path directory(int host) {
        return directory.resolve("host-" + host);
    }

    private FloatingAddresses newDaemon(int host) {
        var proxy = new RouteProxy(directory.resolve("proxy"), Set::of, _ -> {}, System::nanoTime);
        return new FloatingAddresses(
                new AddressHost(
                        directory(host),
                        "node-" + host,
                        "mu",
                        new SearchPath(directory + ":" + SearchPath.ofProcess().directories()),
                        () -> namespace(host)),
                proxy,
                System::nanoTime);
    }

    FloatingAddresses daemon(int host) {
        return daemons.get(host);
    }

    /** The new daemon hears from no manager. */
    void restartDaemon(int host) {
        daemon(host).stop();
        daemons.put(host, newDaemon(host));
        daemon(host).resume(session(host));
    }

    private SessionMessage session(int host) {
        return SessionMessage.newBuilder()
                .setNode(Node.newBuilder().setId("n" + host))
                .addFloatingAddresses(address)
                .addAllFencedHosts(fenced)
                .build();
    }

    /** Sends the address to all candidates, and waits until it is in force. */
    void assign() {
        assign(HOSTS);
    }

    void assign(List<Integer> hosts) {
        address.setRevision(address.getRevision() + 1);
        for (int host : hosts) {
            daemon(host).connected(true);
            daemon(host).assign(session(host));
            daemon(host).portsInForce();
        }
        until(() -> assertThat(hosts).allMatch(host -> report(host).getRevision() == address.getRevision()));
    }

    AddressReport report(int host) {
        return daemon(host).reports().stream().findFirst().orElse(AddressReport.getDefaultInstance());
    }

    /** Waits until one of these hosts is the only holder. */
    int awaitHolder(List<Integer> among) {
        return Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(
                        () -> HOSTS.stream()
                                .filter(host -> report(host).getRole() != Role.STANDBY)
                                .toList(),
                        others -> others.size() == 1
                                && among.containsAll(others)
                                && report(others.getFirst()).getRole() == Role.HOLDER)
                .getFirst();
    }

    static void until(ThrowingRunnable assertions) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .ignoreException(SocketException.class)
                .untilAsserted(assertions);
    }

    private <T extends Closeable> T open(int host, Callable<T> socket) {
        try (var namespace = namespace(host)) {
            var opening = new FutureTask<>(socket);
            namespace.run(opening);
            if (opening.state() == Future.State.FAILED) {
                throw new AssertionError("host " + host + ": " + opening.exceptionNow(), opening.exceptionNow());
            }
            sockets.add(opening.resultNow());
            return opening.resultNow();
        }
    }

    private void serve(int host) {
        var server = open(host, () -> new ServerSocket(PORT));
        Thread.ofVirtual().start(() -> {
            try {
                while (true) {
                    var client = server.accept();
                    Thread.ofVirtual().start(() -> answer(client, host));
                }
            } catch (IOException closed) {
                // The lab has ended.
            }
        });
    }

    private static void answer(Socket client, int host) {
        try (client) {
            while (client.getInputStream().read() >= 0) {
                client.getOutputStream().write(host);
            }
        } catch (IOException reset) {
            // The test sees that.
        }
    }

    Socket connect(String ip) {
        return open(CLIENT, () -> new Socket(InetAddress.ofLiteral(ip), PORT));
    }

    /** The host that has the connection. */
    static int ask(Socket connection) throws IOException {
        connection.setSoTimeout(90_000);
        connection.getOutputStream().write('\n');
        return connection.getInputStream().read();
    }

    @Override
    public void close() throws IOException {
        daemons.values().forEach(FloatingAddresses::remove);
        for (var socket : sockets) {
            socket.close();
        }
        holders.forEach(RunningProgram::close);
    }
}

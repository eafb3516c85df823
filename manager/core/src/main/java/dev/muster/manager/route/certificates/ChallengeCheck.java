package dev.muster.manager.route.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.dial.ClientRequest;
import dev.muster.dial.HttpDialer;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Requests a challenge as the authority will, from each address of a name. The result quotes nothing of an answer but
 * its status, because any user who deploys chooses the name. Blocks; any thread.
 *
 * @param resolver gives no addresses for an unknown name
 */
record ChallengeCheck(Function<String, List<InetAddress>> resolver, int port, Duration timeout) {
    /** Authorities connect to port 80, wherever the cluster's proxies listen. */
    static final ChallengeCheck PUBLIC = new ChallengeCheck(ChallengeCheck::resolve, 80, Duration.ofSeconds(3));

    private static final String TOKEN = "muster-checks-this-name-before-it-orders-it";
    private static final int MAX_ADDRESSES = 16;
    private static final int MAX_BYTES = 8192;

    private static List<InetAddress> resolve(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException _) {
            return List.of();
        }
    }

    /** Empty if the cluster answers. */
    String problem(String host, String thumbprint) throws InterruptedException {
        var addresses = resolver.apply(host).stream()
                .sorted(Comparator.comparing(InetAddress::getHostAddress))
                .limit(MAX_ADDRESSES)
                .toList();
        if (addresses.isEmpty()) {
            return "the name has no address";
        }
        try (var client = HttpDialer.plain(timeout);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var results = threads.invokeAll(
                    addresses.stream()
                            .<Callable<Optional<String>>>map(
                                    address -> () -> request(client, address, host, thumbprint))
                            .toList(),
                    timeout.toMillis(),
                    TimeUnit.MILLISECONDS);
            boolean reached = false;
            for (int i = 0; i < results.size(); i++) {
                var problem = results.get(i).isCancelled()
                        ? Optional.of(place(addresses.get(i)) + " does not respond")
                        : results.get(i).resultNow();
                if (!problem.orElse("").isEmpty()) {
                    return problem.orElseThrow();
                }
                reached |= problem.isPresent();
            }
            return reached ? "" : "the leader has no route to " + NetUtil.toAddressString(addresses.getFirst());
        }
    }

    /** The problem, or "". Absent if this host cannot tell, as one without IPv6 cannot for such an address. */
    private Optional<String> request(HttpDialer client, InetAddress address, String host, String thumbprint)
            throws InterruptedException {
        var url = URI.create("http://" + NetUtil.toSocketAddressString(NetUtil.toAddressString(address), port)
                + "/.well-known/acme-challenge/" + TOKEN);
        try {
            var response = client.send(ClientRequest.get(url).withHeader("Host", host), timeout);
            try (var body = response.body()) {
                return Optional.of(
                        new String(body.readNBytes(MAX_BYTES), UTF_8).contains(TOKEN + "." + thumbprint)
                                ? ""
                                : "another server responds on " + place(address) + ", with status "
                                        + response.statusCode());
            }
        } catch (ConnectException e) {
            boolean closed = e.getCause() instanceof ConnectException || e.getCause() instanceof NoRouteToHostException;
            return closed ? Optional.of(place(address) + " is closed") : Optional.empty();
        } catch (SocketException | SocketTimeoutException _) {
            return Optional.of(place(address) + " does not respond");
        } catch (IOException _) {
            return Optional.of("another server responds on " + place(address));
        }
    }

    private String place(InetAddress address) {
        return "port " + port + " of " + NetUtil.toAddressString(address);
    }
}

package dev.muster.bench.fleet;

import dev.muster.host.Sleep;
import dev.muster.pki.TrustRoots;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Users of the Docker API and of the dashboard. Each makes one request at a time. */
final class Users {
    private static final Duration API_PAUSE = Duration.ofMillis(100);
    private static final Duration PAGE_PAUSE = Duration.ofMillis(500);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** The durations of one user's requests. */
    record Latency(List<Duration> sorted, int failed, String slowest) {
        Duration percentile(int percent) {
            return sorted.get(Math.ceilDiv(sorted.size() * percent, 100) - 1);
        }
    }

    private final LongSupplier nanoTime;

    private final HttpClient browser;
    private final String site;
    private final String key;
    private final String cookie;
    private volatile boolean stopped;

    /** @param link from {@code muster dashboard} on any manager */
    Users(String link, TrustRoots roots, LongSupplier nanoTime) throws IOException {
        this.nanoTime = nanoTime;

        this.browser = HttpClient.newBuilder().sslContext(trusting(roots)).build();
        this.site = link.substring(0, link.indexOf("/#"));
        var login = send(HttpRequest.newBuilder(URI.create(site + "/login"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"code\":\"" + link.substring(link.indexOf('=') + 1) + "\"}")));
        this.key = login.body();
        this.cookie = login.headers().firstValue("Set-Cookie").orElseThrow().split(";", -1)[0];
    }

    private static SSLContext trusting(TrustRoots roots) throws IOException {
        try {
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            store.setCertificateEntry("root", roots.certificates().getFirst());
            var trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(store);
            var tls = SSLContext.getInstance("TLS");
            tls.init(null, trust.getTrustManagers(), null);
            return tls;
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    /** Calls about one service or node until {@link #stop}. Every 50th call lists all services. */
    Latency callApi(RealManager manager, String service, String node) {
        var docker = manager.docker();
        var paths = new ArrayList<String>();
        for (int i = 0; i < 10; i++) {
            paths.addAll(List.of(
                    "/services/" + service, tasks("service", service), "/nodes/" + node, tasks("node", node), "/info"));
        }
        paths.set(paths.size() - 1, "/services?status=true");
        return repeat(paths, API_PAUSE, path -> docker.call("GET", path, "text/plain", new byte[0]));
    }

    private static String tasks(String filter, String value) {
        return "/tasks?filters="
                + URLEncoder.encode("{\"" + filter + "\":[\"" + value + "\"]}", StandardCharsets.UTF_8);
    }

    /** Loads pages until {@link #stop}. */
    Latency loadPages(String service, String node) {
        return repeat(
                List.of("/view/", "/view/services", "/view/services/" + service, "/view/nodes", "/view/nodes/" + node),
                PAGE_PAUSE,
                path -> send(HttpRequest.newBuilder(URI.create(site + path))
                        .header("Muster-Key", key)
                        .header("Cookie", cookie)));
    }

    void begin() {
        stopped = false;
    }

    void stop() {
        stopped = true;
    }

    private interface Request {
        void send(String path) throws IOException;
    }

    private Latency repeat(List<String> paths, Duration pause, Request request) {
        var times = new ArrayList<Duration>();
        int failed = 0;
        var slowest = "";
        do {
            var path = paths.get(times.size() % paths.size());
            long begin = nanoTime.getAsLong();
            try {
                request.send(path);
            } catch (IOException e) {
                System.err.println(e.getMessage());
                failed++;
            }
            times.add(Duration.ofNanos(nanoTime.getAsLong() - begin));
            slowest = times.getLast().equals(Collections.max(times)) ? path : slowest;
            Sleep.sleep(pause);
        } while (!stopped);
        return new Latency(times.stream().sorted().toList(), failed, slowest);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException {
        try {
            var response = browser.send(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IOException(response.toString());
            }
            return response;
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }
}

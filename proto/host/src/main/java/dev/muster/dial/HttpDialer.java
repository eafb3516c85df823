package dev.muster.dial;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/**
 * An HTTP/1.1 client that follows no redirects. The JDK's client connects only to the first address of a name, and
 * refuses names with an underscore. In both cases this class sends the request to an address that accepts connections,
 * with the name in the Host header and in TLS. Thread safe.
 */
public final class HttpDialer implements AutoCloseable {

    /** The JDK refuses a Host header without this property, which the daemon's launcher sets. */
    private static final boolean HOST_HEADER =
            "host".equals(System.getProperty("jdk.httpclient.allowRestrictedHeaders"));

    private static final Pattern AUTHORITY = Pattern.compile("([\\w.-]+)(?::(\\d{1,5}))?");
    private static final int MAX_ADDRESSES = 32;
    private static final int MAX_ROUTES = 16;

    private final SSLContext tls;
    private final Duration connectLimit;
    private final Proxies proxies;
    private final ProxySelector selector;
    private final HttpClient byName;
    private final SequencedMap<Server, Route> routes = new LinkedHashMap<>(16, 0.75f, true);

    private record Server(String host, int port) {}

    /** The address at which a server last answered, and a client that verifies the server's name there. */
    private record Route(InetAddress address, HttpClient client) {}

    public HttpDialer(SSLContext tls, Duration connectLimit, Proxies proxies) {
        this.tls = tls;
        this.connectLimit = connectLimit;
        this.proxies = proxies;
        this.selector = proxies.selector();
        this.byName = client(tls, tls.getDefaultSSLParameters(), selector);
    }

    /** A client that trusts the host's certificate authorities, and has no certificate of its own. */
    public static HttpDialer withHostAuthorities(Duration connectLimit, Proxies proxies) throws IOException {
        return new HttpDialer(HostAuthorities.context(), connectLimit, proxies);
    }

    private HttpClient client(SSLContext context, SSLParameters parameters, ProxySelector proxy) {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(connectLimit)
                .sslContext(context)
                .sslParameters(parameters)
                .proxy(proxy)
                .executor(Executors.newVirtualThreadPerTaskExecutor())
                .build();
    }

    /** The JDK's client, for a library that must be given one. */
    public HttpClient client() {
        return byName;
    }

    /** Whether the URI names a host to which requests can be sent. */
    public static boolean hasHost(URI uri) {
        return server(uri).isPresent();
    }

    private static Optional<Server> server(URI uri) {
        int usual = "https".equalsIgnoreCase(uri.getScheme()) ? 443 : 80;
        Optional<Server> server = uri.getHost() != null
                ? Optional.of(new Server(uri.getHost(), uri.getPort() < 0 ? usual : uri.getPort()))
                : Optional.ofNullable(uri.getRawAuthority())
                        .map(AUTHORITY::matcher)
                        .filter(Matcher::matches)
                        .map(parts -> new Server(
                                parts.group(1), parts.group(2) == null ? usual : Integer.parseInt(parts.group(2))));
        return server.filter(found -> found.port() <= 0xffff);
    }

    /** The URI that was asked for. {@link HttpResponse#uri} may have an address in the place of the name. */
    public static URI uri(HttpResponse<?> response) {
        return response.request()
                .headers()
                .firstValue("Host")
                .map(host -> at(host, response.uri()))
                .orElse(response.uri());
    }

    private static URI at(String authority, URI uri) {
        String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
        return URI.create(uri.getScheme() + "://" + authority + uri.getRawPath() + query);
    }

    /** Sends a request to the URI, which replaces any that the request has. */
    public <T> HttpResponse<T> send(URI uri, HttpRequest.Builder request, BodyHandler<T> body)
            throws IOException, InterruptedException {
        Server server = server(uri).orElseThrow(() -> new IOException("'" + uri.getAuthority() + "' is not a host"));
        boolean named = uri.getHost() != null;
        if (named && selector.select(uri).stream().anyMatch(proxy -> proxy.type() != Proxy.Type.DIRECT)) {
            proxies.to(uri).ifPresent(proxy -> proxy.authorize(request));
            return byName.send(request.uri(uri).build(), body);
        }
        List<InetAddress> all = List.of(InetAddress.getAllByName(server.host()));
        InetAddress first = lastAddress(server).filter(all::contains).orElse(all.getFirst());
        try {
            return named && first.equals(all.getFirst())
                    ? byName.send(request.uri(uri).build(), body)
                    : sendTo(first, server, uri, request, body);
        } catch (ConnectException | HttpConnectTimeoutException e) {
            var others = all.stream()
                    .filter(each -> !each.equals(first))
                    .limit(MAX_ADDRESSES)
                    .toList();
            Optional<InetAddress> other = reachable(others, server.port());
            if (other.isPresent()) {
                return sendTo(other.get(), server, uri, request, body);
            }
            String addresses = all.stream().map(InetAddress::getHostAddress).collect(Collectors.joining(", "));
            throw e instanceof ConnectException
                    ? new ConnectException("no connection to port " + server.port() + " of " + addresses)
                    : e;
        }
    }

    private <T> HttpResponse<T> sendTo(
            InetAddress address, Server server, URI uri, HttpRequest.Builder request, BodyHandler<T> body)
            throws IOException, InterruptedException {
        if (!HOST_HEADER) {
            throw new ConnectException("Java needs -Djdk.httpclient.allowRestrictedHeaders=host to reach " + address);
        }
        String host = address.getHostAddress();
        URI direct = at((host.contains(":") ? "[" + host + "]" : host) + ":" + server.port(), uri);
        String name = server.host() + (uri.getRawAuthority().endsWith(":" + server.port()) ? ":" + server.port() : "");
        return route(server, address)
                .send(request.uri(direct).setHeader("Host", name).build(), body);
    }

    /** Tries all addresses at once, so that a network that drops packets costs only one more timeout. */
    private Optional<InetAddress> reachable(List<InetAddress> addresses, int port) throws InterruptedException {
        List<Callable<InetAddress>> probes = new ArrayList<>();
        for (InetAddress address : addresses) {
            probes.add(() -> {
                try (var socket = new Socket(Proxy.NO_PROXY)) {
                    socket.connect(new InetSocketAddress(address, port), (int) connectLimit.toMillis() / 2 + 1);
                    return address;
                }
            });
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            return probes.isEmpty() ? Optional.empty() : Optional.of(threads.invokeAny(probes));
        } catch (ExecutionException _) {
            return Optional.empty();
        }
    }

    private synchronized Optional<InetAddress> lastAddress(Server server) {
        return Optional.ofNullable(routes.get(server)).map(Route::address);
    }

    private synchronized HttpClient route(Server server, InetAddress address) {
        Route known = routes.get(server);
        HttpClient client = known == null ? clientFor(server.host()) : known.client();
        routes.put(server, new Route(address, client));
        if (routes.size() > MAX_ROUTES) {
            routes.pollFirstEntry().getValue().client().shutdown();
        }
        return client;
    }

    private HttpClient clientFor(String name) {
        var parameters = tls.getDefaultSSLParameters();
        // TLS can announce only names that are valid in DNS.
        if (name.matches("[A-Za-z0-9]+([.-]+[A-Za-z0-9]+)*")) {
            parameters.setServerNames(List.of(new SNIHostName(name)));
        }
        return client(NamedPeerTls.of(tls, name), parameters, HttpClient.Builder.NO_PROXY);
    }

    /** Ends all requests. */
    @Override
    public synchronized void close() {
        byName.shutdownNow();
        routes.values().forEach(route -> route.client().shutdownNow());
    }
}

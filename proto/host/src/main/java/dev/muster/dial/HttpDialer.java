package dev.muster.dial;

import static java.util.Objects.requireNonNull;

import dev.muster.host.DurationText;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpHeaders;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.ContextBuilder;
import org.apache.hc.client5.http.HttpRoute;
import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.config.TlsConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.HostnameVerificationPolicy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.io.SocketConfig;
import org.apache.hc.core5.http.io.entity.EntityTemplate;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.net.URIAuthority;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;

/**
 * The daemon's HTTP/1.1 client: Apache HttpClient, with limits, and with requests that can be interrupted. It tries the
 * addresses of a name in turn. It follows no redirects, repeats no requests and decompresses nothing. Thread safe.
 *
 * <p>A request fails with {@link UnknownHostException}, {@link ConnectException}, {@link SocketTimeoutException}, {@link
 * javax.net.ssl.SSLException} or another {@link IOException}. {@code proto/docs/http-client.md} has the measurements.
 */
public final class HttpDialer implements AutoCloseable {
    /** {@link URI} finds no host in a name with an underscore. */
    private static final Pattern AUTHORITY = Pattern.compile("([\\w.-]+)(?::(\\d{1,5}))?");

    private static final String ROUTE = "muster.route";

    /** More than a node's pulls use, because a request waits if there is no free connection. */
    private static final int MAX_CONNECTIONS = 1024;

    private static final Http1Config HEADER_LIMITS = Http1Config.custom()
            .setMaxLineLength(32 << 10)
            .setMaxHeaderCount(200)
            .build();

    private static final TimeValue IDLE_LIMIT = TimeValue.ofSeconds(30);

    private final Proxies proxies;
    private final CloseableHttpClient client;

    /** @param connectLimit for each address, and for each answer in the TLS handshake */
    public HttpDialer(SSLContext tls, Duration connectLimit, Proxies proxies) {
        this(client(tls, Timeout.of(connectLimit)), proxies.orThoseOfTheJvm());
    }

    private HttpDialer(CloseableHttpClient client, Proxies proxies) {
        this.client = client;
        this.proxies = proxies;
    }

    /** A client that trusts the host's certificate authorities, and has no certificate of its own. */
    public static HttpDialer withHostAuthorities(Duration connectLimit, Proxies proxies) throws IOException {
        return new HttpDialer(HostAuthorities.context(), connectLimit, proxies);
    }

    /** A client without TLS that never uses a proxy. */
    public static HttpDialer plain(Duration connectLimit) {
        try {
            return new HttpDialer(client(SSLContext.getInstance("TLS"), Timeout.of(connectLimit)), Proxies.NONE);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has TLS", e);
        }
    }

    private static CloseableHttpClient client(SSLContext tls, Timeout connectLimit) {
        var connections = PoolingHttpClientConnectionManagerBuilder.create()
                // The context's trust manager checks the server's name, as for the daemon's other connections.
                .setTlsSocketStrategy(new DefaultClientTlsStrategy(tls, HostnameVerificationPolicy.BUILTIN, null))
                .setDefaultTlsConfig(
                        TlsConfig.custom().setHandshakeTimeout(connectLimit).build())
                .setDefaultSocketConfig(
                        SocketConfig.custom().setSoTimeout(Timeout.DISABLED).build())
                .setDefaultConnectionConfig(ConnectionConfig.custom()
                        .setConnectTimeout(connectLimit)
                        // No request is repeated, so each one first checks that its connection is still open.
                        .setValidateAfterInactivity(TimeValue.ZERO_MILLISECONDS)
                        .build())
                .setConnectionFactory(ManagedHttpClientConnectionFactory.builder()
                        .http1Config(HEADER_LIMITS)
                        .build())
                .setMaxConnTotal(MAX_CONNECTIONS)
                .setMaxConnPerRoute(MAX_CONNECTIONS)
                .build();
        return HttpClients.custom()
                .setConnectionManager(connections)
                .evictIdleConnections(IDLE_LIMIT)
                .setRoutePlanner((_, context) -> (HttpRoute) context.getAttribute(ROUTE))
                .setDefaultRequestConfig(RequestConfig.custom()
                        .setAuthenticationEnabled(false)
                        .setProtocolUpgradeEnabled(false)
                        .build())
                .setUserAgent("muster")
                .disableRedirectHandling()
                .disableAutomaticRetries()
                .disableContentCompression()
                .disableCookieManagement()
                .disableConnectionState()
                .build();
    }

    /** Whether the URI names a host to which requests can be sent. */
    public static boolean hasHost(URI uri) {
        return server(uri).isPresent();
    }

    /** The port is -1 if the URI has none. */
    private static Optional<URIAuthority> server(URI uri) {
        if (uri.getHost() != null) {
            return server(uri.getHost().replaceAll("[\\[\\]]", ""), uri.getPort());
        }
        return Optional.ofNullable(uri.getRawAuthority())
                .map(AUTHORITY::matcher)
                .filter(Matcher::matches)
                .flatMap(parts ->
                        server(parts.group(1), parts.group(2) == null ? -1 : Integer.parseInt(parts.group(2))));
    }

    private static Optional<URIAuthority> server(String host, int port) {
        return port <= 0xffff ? Optional.of(new URIAuthority(host, port)) : Optional.empty();
    }

    /**
     * Sends a request. The caller limits the time for reading the body, and closes it.
     *
     * @param timeout for everything until the headers of the response have arrived
     */
    public ServerResponse send(ClientRequest request, Duration timeout) throws IOException, InterruptedException {
        var message = message(request);
        return await(message, timeout, () -> execute(request, message));
    }

    /**
     * Sends a request, and reads the whole response into memory.
     *
     * @param timeout for everything, including the body
     * @param maxBytes a larger body is a failure
     */
    public ServerResponse fetch(ClientRequest request, Duration timeout, int maxBytes)
            throws IOException, InterruptedException {
        var message = message(request);
        return await(message, timeout, () -> {
            var response = execute(request, message);
            try (var body = response.body()) {
                byte[] bytes = body.readNBytes(maxBytes + 1);
                if (bytes.length > maxBytes) {
                    throw new IOException("the response is larger than " + maxBytes + " bytes");
                }
                return response.withBody(new ByteArrayInputStream(bytes));
            }
        });
    }

    private static HttpUriRequestBase message(ClientRequest request) throws IOException {
        URI uri = request.uri();
        var server = server(uri).orElseThrow(() -> new IOException("'" + uri.getAuthority() + "' is not a host"));
        if (!"http".equalsIgnoreCase(uri.getScheme()) && !"https".equalsIgnoreCase(uri.getScheme())) {
            throw new IOException("'" + uri.getScheme() + "' is neither http nor https");
        }
        var message = new HttpUriRequestBase(request.method(), URI.create(uri.toASCIIString()));
        // This leaves out a login in the URI.
        message.setAuthority(server);
        request.headers().forEach(header -> message.addHeader(header.getKey(), header.getValue()));
        request.body()
                .ifPresent(body -> message.setEntity(new EntityTemplate(body.size(), null, null, out -> {
                    try (var content = body.content().get()) {
                        content.transferTo(out);
                    }
                })));
        return message;
    }

    /** The library limits only single reads, and ignores interrupts on a platform thread. So another thread calls it. */
    private static ServerResponse await(HttpUriRequestBase message, Duration timeout, Callable<ServerResponse> call)
            throws IOException, InterruptedException {
        var task = new FutureTask<>(call);
        Thread.ofVirtual().name("http-request").start(task);
        boolean answered = false;
        try {
            var response = task.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            answered = true;
            return response;
        } catch (TimeoutException _) {
            throw new SocketTimeoutException("the request timed out after " + DurationText.exact(timeout));
        } catch (ExecutionException e) {
            switch (requireNonNull(e.getCause())) {
                case IOException failure -> throw failure;
                case RuntimeException failure -> throw failure;
                default -> throw new IllegalStateException(e);
            }
        } finally {
            if (!answered) {
                task.cancel(true);
                message.cancel();
            }
        }
    }

    private ServerResponse execute(ClientRequest request, HttpUriRequestBase message) throws IOException {
        // The rules for proxies need a name that URI understands.
        Optional<HttpProxy> proxy = request.uri().getHost() == null ? Optional.empty() : proxies.to(request.uri());
        var route = route(message, proxy);
        var context = context(route, proxy);
        ClassicHttpResponse response;
        try {
            response = client.executeOpen(null, message, context);
        } catch (SocketException e) {
            // The details of a connection are known from its first request on.
            throw context.getEndpointDetails() == null ? noConnection(route, e) : e;
        }
        // The library returns a proxy's refusal as if the server had sent it.
        if (route.isSecure() && context.getSSLSession() == null) {
            throw new IOException("the proxy refuses the connection with status " + response.getCode());
        }
        var headers = new TreeMap<String, List<String>>(String.CASE_INSENSITIVE_ORDER);
        for (var header : response.getHeaders()) {
            headers.computeIfAbsent(header.getName(), _ -> new ArrayList<>()).add(header.getValue());
        }
        var content = response.getEntity() == null
                ? InputStream.nullInputStream()
                : response.getEntity().getContent();
        var body = new FilterInputStream(content) {
            // The library's stream would first read all the rest. After the last byte, this keeps the connection.
            @Override
            public void close() {
                message.cancel();
            }
        };
        return new ServerResponse(
                request.method(), request.uri(), response.getCode(), HttpHeaders.of(headers, (_, _) -> true), body);
    }

    private static HttpRoute route(HttpUriRequestBase message, Optional<HttpProxy> proxy) {
        boolean secure = "https".equalsIgnoreCase(message.getScheme());
        var server = message.getAuthority();
        int usualPort = secure ? 443 : 80;
        var target = new HttpHost(
                message.getScheme(), server.getHostName(), server.getPort() < 0 ? usualPort : server.getPort());
        return proxy.map(HttpProxy::address)
                .map(address ->
                        new HttpRoute(target, null, new HttpHost(address.getHostString(), address.getPort()), secure))
                .orElseGet(() -> new HttpRoute(target, null, secure));
    }

    /** The proxy gets its login without asking for it. The server never gets it. */
    private static HttpClientContext context(HttpRoute route, Optional<HttpProxy> proxy) {
        var builder = ContextBuilder.create();
        proxy.map(HttpProxy::login).filter(login -> !login.isEmpty()).ifPresent(login -> {
            var parts = login.split(":", 2);
            var password = parts.length > 1 ? parts[1] : "";
            builder.preemptiveBasicAuth(
                    route.getProxyHost(), new UsernamePasswordCredentials(parts[0], password.toCharArray()));
        });
        var context = builder.build();
        context.setAttribute(ROUTE, route);
        return context;
    }

    private static ConnectException noConnection(HttpRoute route, SocketException cause) throws UnknownHostException {
        var host = route.getHopTarget(0);
        String addresses = Arrays.stream(InetAddress.getAllByName(host.getHostName()))
                .map(InetAddress::getHostAddress)
                .collect(Collectors.joining(", "));
        var failure = new ConnectException("no connection to port " + host.getPort() + " of " + addresses);
        failure.initCause(cause);
        return failure;
    }

    /** Ends all requests. */
    @Override
    public void close() {
        client.close(CloseMode.IMMEDIATE);
    }
}

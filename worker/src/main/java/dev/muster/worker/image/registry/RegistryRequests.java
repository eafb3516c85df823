package dev.muster.worker.image.registry;

import dev.muster.dial.ClientRequest;
import dev.muster.dial.HttpDialer;
import dev.muster.dial.ServerResponse;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** Sends requests to registries, token services and blob stores, and follows their redirects. Thread safe. */
record RegistryRequests(HttpDialer http, Optional<ProxyVariables> proxies) {

    private static final int MAX_REDIRECTS = 10;

    /** The characters that Go accepts in an address, and Java does not. */
    private static final Pattern UNESCAPED = Pattern.compile("[ \"<>\\\\^`{|}]|%(?!\\p{XDigit}{2})");

    /** One request, which can be sent to any address. */
    @FunctionalInterface
    interface Hop {
        ServerResponse send(URI uri) throws IOException, InterruptedException;
    }

    /** Sends one request; the caller closes the body. */
    ServerResponse send(ClientRequest request, Duration timeout) throws IOException, InterruptedException {
        return http.send(request, timeout);
    }

    /**
     * Repeats a request wherever it is redirected to. Throws {@link RegistryBusy} if a rate limit is exceeded.
     *
     * @param checked whether the answer is verified against a digest
     */
    static ServerResponse follow(URI first, boolean checked, Hop hop) throws IOException, InterruptedException {
        ServerResponse response = hop.send(first);
        for (int hops = 0; isRedirect(response); hops++) {
            response.body().close();
            if (hops == MAX_REDIRECTS) {
                throw new IOException("more than " + MAX_REDIRECTS + " redirects from " + first.getAuthority());
            }
            response = hop.send(location(response, checked));
        }
        RegistryBusy.check(response);
        return response;
    }

    /** Only 307 and 308 ask for a write to be repeated (RFC 9110, 15.4). */
    private static boolean isRedirect(ServerResponse response) {
        String method = response.method();
        return switch (response.statusCode()) {
            case 307, 308 -> true;
            case 301, 302, 303 -> method.equals("GET") || method.equals("HEAD");
            default -> false;
        };
    }

    static URI location(ServerResponse response, boolean checked) throws IOException {
        return target(response.uri(), response.headers().firstValue("Location").orElse(""), checked);
    }

    /** The target of a redirect. Plain http is allowed for content that is verified against its digest. */
    static URI target(URI from, String location, boolean checked) throws IOException {
        URI next;
        try {
            next = from.resolve(UNESCAPED
                    .matcher(location)
                    .replaceAll(found -> "%%%02X".formatted((int) found.group().charAt(0))));
        } catch (IllegalArgumentException e) {
            throw new IOException("redirect to '" + location + "', which is not a valid address", e);
        }
        boolean allowed = "https".equals(next.getScheme())
                || ("http".equals(next.getScheme()) && (checked || "http".equals(from.getScheme())));
        if (!HttpDialer.hasHost(next) || !allowed) {
            throw new IOException("redirect from " + from.getScheme() + " to '" + location + "' refused");
        }
        return next;
    }

    /** Scheme, host and port: credentials are never sent to another origin than the one that they are for. */
    static String origin(URI uri) {
        String origin = uri.getScheme() + "://" + uri.getAuthority();
        return origin.replaceFirst("https".equals(uri.getScheme()) ? ":443$" : ":80$", "");
    }
}

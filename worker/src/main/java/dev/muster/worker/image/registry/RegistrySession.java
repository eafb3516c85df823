package dev.muster.worker.image.registry;

import dev.muster.api.image.ImageReference;
import dev.muster.dial.ClientRequest;
import dev.muster.dial.ServerResponse;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends requests to one endpoint for one repository. Answers authentication challenges, also those of a host to which
 * it is redirected; each host gets only the credentials that are for it. Tokens live as long as this object. Thread safe.
 */
public final class RegistrySession {

    /** The timeout for a response to begin, and again for a short response to end. */
    public static final Duration ANSWER_LIMIT = Duration.ofSeconds(30);

    /** The timeout for uploading one blob of any size, including the registry's response. */
    private static final Duration UPLOAD_LIMIT = Duration.ofHours(2);

    private final RegistryRequests requests;
    private final RegistryPauses pauses;
    private final RegistryEndpoint endpoint;
    private final String repository;

    /** The query that tells a mirror which registry is meant: "?ns=docker.io". */
    private final String namespace;

    private final String registryAuth;
    private final RegistryPurpose purpose;
    private final RegistryCredentials credentials;
    private final Map<String, RegistryAuthorization> byOrigin = new ConcurrentHashMap<>();

    /** @param registryAuth an X-Registry-Auth value, or ""; a mirror does not get it */
    RegistrySession(
            RegistryRequests requests,
            RegistryPauses pauses,
            RegistryEndpoint endpoint,
            ImageReference ref,
            String registryAuth,
            RegistryPurpose purpose) {
        this.requests = requests;
        this.pauses = pauses;
        this.endpoint = endpoint;
        this.repository = ref.repository();
        this.namespace = RegistryHosts.serves(endpoint.host(), ref.registry())
                ? ""
                : "?ns=" + RegistryAuthorization.encoded(ref.registry());
        this.registryAuth = endpoint.own() ? registryAuth : "";
        this.purpose = purpose;
        this.credentials = RegistryCredentials.decode(this.registryAuth, ref.registry());
    }

    RegistryEndpoint endpoint() {
        return endpoint;
    }

    /** The proxy for this endpoint, for messages. */
    Optional<ProxyVariables.ProxyAddress> proxy() {
        return requests.proxies().flatMap(each -> each.to(endpoint.base()));
    }

    /** The registry's current pause, if any. Rate limits apply per user, or per address without a login. */
    Optional<RegistryPauses.Pause> pause() {
        return pauses.current(endpoint.host() + " " + credentials);
    }

    Duration left(RegistryPauses.Pause pause) {
        return pauses.left(pause);
    }

    RegistryPauses.Pause beginPause(RegistryBusy refusal) {
        return pauses.begin(endpoint.host() + " " + credentials, refusal);
    }

    /**
     * Sends a request below the repository; the caller closes the body. Throws {@link RegistryBusy} if the rate limit
     * is exceeded.
     *
     * @param path below the repository: "manifests/latest"
     */
    public ServerResponse send(String method, String path, Map<String, String> headers)
            throws IOException, InterruptedException {
        URI uri = URI.create(endpoint.base() + "/" + repository + "/" + path
                + (path.contains("?") ? namespace.replace('?', '&') : namespace));
        // Content fetched by digest is verified, whatever its source. The answer for a tag is trusted.
        boolean checked = path.indexOf(':') >= 0;
        var response =
                RegistryRequests.follow(uri, checked, next -> admitted(next, Outgoing.withoutBody(method, headers)));
        pauses.answered(endpoint.host() + " " + credentials);
        return response;
    }

    /** Only authenticates; the caller closes the body. */
    ServerResponse enter() throws IOException, InterruptedException {
        return RegistryRequests.follow(URI.create(endpoint.base() + "/"), false, next -> {
            if (!isEndpoint(next)) {
                throw new IOException("it redirects to " + RegistryRequests.origin(next) + ": log in there");
            }
            return admitted(next, Outgoing.withoutBody("GET", Map.of()));
        });
    }

    /**
     * Uploads content to the registry; the caller closes the response body.
     *
     * @param target a path below the repository, such as "blobs/uploads/", or a location from an earlier response
     */
    ServerResponse upload(String method, URI target, Map<String, String> headers, ClientRequest.Body body)
            throws IOException, InterruptedException {
        URI uri = URI.create(endpoint.base() + "/" + repository + "/").resolve(target);
        Outgoing outgoing = new Outgoing(method, headers, UPLOAD_LIMIT, Optional.of(body));
        return RegistryRequests.follow(uri, false, next -> admitted(next, outgoing));
    }

    /** A request without its address. */
    private record Outgoing(
            String method, Map<String, String> headers, Duration atMost, Optional<ClientRequest.Body> body) {
        static Outgoing withoutBody(String method, Map<String, String> headers) {
            return new Outgoing(method, headers, ANSWER_LIMIT, Optional.empty());
        }
    }

    /** Sends a request. Repeats it if the registry requires credentials, or if another request has got new ones. */
    private ServerResponse admitted(URI uri, Outgoing outgoing) throws IOException, InterruptedException {
        RegistryAuthorization authorization = byOrigin.computeIfAbsent(
                RegistryRequests.origin(uri),
                _ -> new RegistryAuthorization(requests, credentials(uri), repository, purpose));
        boolean renewed = true;
        while (true) {
            Optional<String> before = authorization.header();
            ServerResponse response = sendOnce(uri, outgoing, before);
            if (response.statusCode() != 401 || !renewed) {
                return response;
            }
            renewed = !authorization.header().equals(before);
            try {
                if (!renewed && !authorization.answer(response)) {
                    return response;
                }
            } catch (IOException | InterruptedException e) {
                response.body().close();
                throw e;
            }
            response.body().close();
        }
    }

    private boolean isEndpoint(URI uri) {
        return RegistryRequests.origin(uri).equals(RegistryRequests.origin(endpoint.base()));
    }

    private RegistryCredentials credentials(URI uri) {
        if (isEndpoint(uri)) {
            return credentials;
        }
        return uri.getScheme().equals("https") || !endpoint.secure()
                ? RegistryCredentials.naming(registryAuth, uri.getAuthority())
                : new RegistryCredentials.None();
    }

    private ServerResponse sendOnce(URI uri, Outgoing outgoing, Optional<String> authorization)
            throws IOException, InterruptedException {
        Map<String, List<String>> configured = isEndpoint(uri) ? endpoint.headers() : Map.of();
        var request = new ClientRequest(
                        outgoing.method(), uri, List.copyOf(outgoing.headers().entrySet()), outgoing.body())
                .withHeaders(configured);
        if (authorization.isPresent()
                && configured.keySet().stream().noneMatch(each -> each.equalsIgnoreCase("authorization"))) {
            request = request.withHeader("Authorization", authorization.get());
        }
        return requests.send(request, outgoing.atMost());
    }
}

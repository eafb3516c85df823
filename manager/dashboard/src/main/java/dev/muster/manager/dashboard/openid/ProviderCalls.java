package dev.muster.manager.dashboard.openid;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.dial.ClientRequest;
import dev.muster.dial.HttpDialer;
import dev.muster.dial.HttpProxy;
import dev.muster.http.HttpFailure;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The requests to an OpenID Connect provider. Nothing is cached: logins are rare, and a replaced key of the provider is
 * known immediately. Any thread; blocks.
 */
final class ProviderCalls {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_BYTES = 1 << 20;
    private static final JsonMapper JSON = new JsonMapper();
    private static final TypeReference<Map<String, Object>> CLAIMS = new TypeReference<>() {};

    /**
     * The provider's endpoints (OpenID Connect Discovery 1.0, section 3).
     *
     * @param person the UserInfo endpoint; absent if the provider names none
     * @param scope the scopes to request
     * @param byForm whether the client secret is sent in the form instead of the usual header
     */
    record Addresses(URI authorization, URI token, URI keys, Optional<URI> person, String scope, boolean byForm) {}

    /** The tokens received in exchange for a code. */
    record Tokens(String identity, String access) {}

    private final OpenId.Settings settings;

    ProviderCalls(OpenId.Settings settings) {
        this.settings = settings;
        requireSafe(settings.issuer());
    }

    /** Requires HTTPS, because an eavesdropper could use a login. Plain HTTP is allowed only for this host itself. */
    private static URI requireSafe(URI address) {
        String host = String.valueOf(address.getHost());
        boolean here = host.equals("localhost") || host.equals("127.0.0.1") || host.equals("[::1]");
        if (!"https".equals(address.getScheme()) && !("http".equals(address.getScheme()) && here)) {
            throw new IllegalArgumentException(
                    "an identity provider's address must begin with https://, not " + address);
        }
        return address;
    }

    Addresses discover() {
        String issuer = settings.issuer().toString();
        String base = issuer.endsWith("/") ? issuer.substring(0, issuer.length() - 1) : issuer;
        JsonNode document = json(get(URI.create(base + "/.well-known/openid-configuration"), Optional.empty()));
        if (!document.path("issuer").asText().equals(issuer)) {
            throw broken(
                    "its issuer is " + document.path("issuer").asText() + ": use exactly that for --dashboard-oidc");
        }
        List<String> methods = texts(document.path("token_endpoint_auth_methods_supported"));
        TokenCheck.unusable(texts(document.path("id_token_signing_alg_values_supported")))
                .ifPresent(why -> {
                    throw broken(why);
                });
        return new Addresses(
                address(document, "authorization_endpoint").orElseThrow(() -> lacks("authorization_endpoint")),
                address(document, "token_endpoint").orElseThrow(() -> lacks("token_endpoint")),
                address(document, "jwks_uri").orElseThrow(() -> lacks("jwks_uri")),
                address(document, "userinfo_endpoint"),
                scope(texts(document.path("scopes_supported"))),
                !methods.isEmpty() && !methods.contains("client_secret_basic"));
    }

    /** Dex sends groups only for their scope, and other providers refuse a scope that they do not know. */
    private String scope(List<String> supported) {
        List<String> usual =
                supported.contains("groups") ? List.of("profile", "email", "groups") : List.of("profile", "email");
        return Stream.concat(Stream.of("openid"), (settings.scopes().isEmpty() ? usual : settings.scopes()).stream())
                .distinct()
                .collect(Collectors.joining(" "));
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }

    private HttpFailure lacks(String field) {
        return broken("its discovery document has no " + field);
    }

    private Optional<URI> address(JsonNode document, String field) {
        try {
            return Optional.of(document.path(field).asText())
                    .filter(text -> !text.isEmpty())
                    .map(URI::create)
                    .map(ProviderCalls::requireSafe);
        } catch (IllegalArgumentException e) {
            throw broken(String.valueOf(e.getMessage()));
        }
    }

    /** Exchanges a code for tokens. Only the party that began the login has the verifier. */
    Tokens redeem(Addresses addresses, String code, String arrival, String verifier) {
        Map<String, String> form = new LinkedHashMap<>();
        form.put("grant_type", "authorization_code");
        form.put("code", code);
        form.put("redirect_uri", arrival);
        form.put("client_id", settings.client());
        form.put("code_verifier", verifier);
        var headers = new HashMap<String, List<String>>();

        settings.secret().ifPresent(secret -> {
            if (addresses.byForm()) {
                form.put("client_secret", secret.get());
            } else {
                // Okta refuses a request that names the client twice.
                form.remove("client_id");
                String pair = encoded(settings.client()) + ":" + encoded(secret.get());
                headers.put(
                        "Authorization",
                        List.of("Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8))));
            }
        });
        Answer answer = send(ClientRequest.post(addresses.token(), "application/x-www-form-urlencoded", form(form))
                .withHeaders(headers));
        JsonNode document = json(answer.body());
        if (answer.statusCode() != 200 || document.path("id_token").asText().isEmpty()) {
            String why = document.path("error_description")
                    .asText(document.path("error").asText("HTTP " + answer.statusCode()));
            throw new HttpFailure(401, "The identity provider does not confirm this login: " + why);
        }
        return new Tokens(
                document.path("id_token").asText(),
                document.path("access_token").asText());
    }

    /** The provider's signing keys, as a JWK set. */
    String keys(Addresses addresses) {
        return get(addresses.keys(), Optional.empty());
    }

    /** The provider's information about a person, beyond the token. */
    Map<String, Object> person(Addresses addresses, String access, String subject) {
        try {
            Map<String, Object> claims =
                    JSON.readValue(get(addresses.person().orElseThrow(), Optional.of(access)), CLAIMS);
            if (!subject.equals(claims.get("sub"))) {
                throw broken("its user information is about a different user");
            }
            return claims;
        } catch (JsonProcessingException e) {
            throw broken("its user information is not JSON");
        }
    }

    private String get(URI address, Optional<String> access) {
        var request = ClientRequest.get(address);
        Answer answer = send(access.map(token -> request.withHeader("Authorization", "Bearer " + token))
                .orElse(request));

        if (answer.statusCode() != 200) {
            throw broken(address + " responds with HTTP " + answer.statusCode());
        }
        return answer.body();
    }

    private record Answer(int statusCode, String body) {}

    private Answer send(ClientRequest request) {
        Optional<HttpProxy> proxy = proxyTo(request.uri());
        // A first address that does not answer leaves half of the time for the next.
        try (var client = HttpDialer.withHostAuthorities(TIMEOUT.dividedBy(2), _ -> proxy)) {
            var response = client.fetch(request.withHeader("Accept", "application/json"), TIMEOUT, MAX_BYTES);
            return new Answer(
                    response.statusCode(), new String(response.body().readAllBytes(), StandardCharsets.UTF_8));

        } catch (IOException e) {
            throw broken((e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage())
                    + proxy.map(one -> " (through the proxy " + one + "; musterd --no-proxy sets exceptions)")
                            .orElse(""));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw broken("interrupted");
        }
    }

    private Optional<HttpProxy> proxyTo(URI address) {
        try {
            return settings.proxies().to(address);
        } catch (IllegalArgumentException e) {
            throw broken(String.valueOf(e.getMessage()));
        }
    }

    private JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw broken("its response is not JSON");
        }
    }

    private HttpFailure broken(String why) {
        return new HttpFailure(502, "The identity provider " + settings.issuer() + " cannot be used now: " + why);
    }

    /** Encodes fields in the format of HTML forms and URL queries. */
    static String form(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field -> encoded(field.getKey()) + "=" + encoded(field.getValue()))
                .collect(Collectors.joining("&"));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}

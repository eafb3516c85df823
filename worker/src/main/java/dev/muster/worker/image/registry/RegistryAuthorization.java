package dev.muster.worker.image.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.api.text.LetterCase;
import dev.muster.dial.ClientRequest;
import dev.muster.dial.HttpDialer;
import dev.muster.dial.ServerResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The Authorization header for one host and one repository. Answers the host's challenges. Thread safe. */
final class RegistryAuthorization {

    private static final int MAX_TOKEN_BYTES = 1 << 20;
    private static final Pattern PARAMETER = Pattern.compile("(\\w+)=(?:\"([^\"]*)\"|([^\\s,\"]+))");

    private final RegistryRequests requests;
    private final RegistryCredentials credentials;
    private final String repository;
    private final RegistryPurpose purpose;
    private volatile Optional<String> header = Optional.empty();

    RegistryAuthorization(
            RegistryRequests requests, RegistryCredentials credentials, String repository, RegistryPurpose purpose) {
        this.requests = requests;
        this.credentials = credentials;
        this.repository = repository;
        this.purpose = purpose;
    }

    Optional<String> header() {
        return header;
    }

    /**
     * True if there is now a new header to send.
     *
     * @throws RegistryRefusal if the token service gives no token, and the host offers no other way
     */
    boolean answer(ServerResponse response) throws IOException, InterruptedException {
        Optional<String> before = header;
        Optional<RegistryRefusal> refusal = Optional.empty();
        for (String challenge : response.headers().allValues("WWW-Authenticate")) {
            String scheme = LetterCase.lower(challenge.split(" ", 2)[0]);
            Optional<String> answer = Optional.empty();
            if (scheme.equals("basic") && credentials instanceof RegistryCredentials.Password password) {
                answer = Optional.of(password.basic());
            } else if (scheme.equals("bearer")) {
                try {
                    answer = token(response.uri(), parameters(challenge)).map(token -> "Bearer " + token);
                } catch (RegistryRefusal e) {
                    refusal = Optional.of(e);
                }
            }
            if (answer.isPresent() && !answer.equals(before)) {
                header = answer;
                return true;
            }
        }
        if (refusal.isPresent()) {
            throw refusal.get();
        }
        return false;
    }

    private static Map<String, String> parameters(String challenge) {
        Map<String, String> result = new HashMap<>();
        Matcher matcher = PARAMETER.matcher(challenge);
        while (matcher.find()) {
            result.put(
                    LetterCase.lower(matcher.group(1)), matcher.group(2) == null ? matcher.group(3) : matcher.group(2));
        }
        return result;
    }

    /** The token service's answer to a Bearer challenge (distribution's token specification). */
    private Optional<String> token(URI registry, Map<String, String> challenge)
            throws IOException, InterruptedException {
        if (credentials instanceof RegistryCredentials.AccessToken access) {
            return Optional.of(access.token());
        }
        URI realm = realm(registry, challenge.getOrDefault("realm", ""));
        String query = "service=" + encoded(challenge.getOrDefault("service", "")) + scope(challenge);
        URI first = switch (credentials) {
            case RegistryCredentials.IdentityToken _ -> realm;
            case RegistryCredentials.Password password ->
                withQuery(realm, query + "&account=" + encoded(password.user()));
            default -> withQuery(realm, query);
        };
        ServerResponse response = RegistryRequests.follow(first, false, uri -> {
            var request = ClientRequest.get(uri);
            boolean named = RegistryRequests.origin(uri).equals(RegistryRequests.origin(realm));
            if (named && credentials instanceof RegistryCredentials.Password password) {
                request = request.withHeader("Authorization", password.basic());
            } else if (named && credentials instanceof RegistryCredentials.IdentityToken identity) {
                request = ClientRequest.post(
                        uri,
                        "application/x-www-form-urlencoded",
                        "grant_type=refresh_token&client_id=muster&refresh_token=" + encoded(identity.token()) + "&"
                                + query);
            } else if (purpose == RegistryPurpose.LOGIN && !named) {
                throw new IOException(
                        "its token service redirects to " + uri.getAuthority() + ", which gets no credentials");
            }
            return requests.send(request, RegistrySession.ANSWER_LIMIT);
        });
        if (response.statusCode() != 200) {
            throw new RegistryRefusal(
                    response.statusCode(),
                    "its token service " + realm.getAuthority() + " says: " + RegistryRefusal.reason(response));
        }
        try (InputStream body = response.body()) {
            JsonNode json = new ObjectMapper()
                    .readTree(ShortResponse.read(body, MAX_TOKEN_BYTES, RegistrySession.ANSWER_LIMIT));
            return Optional.of(
                            json.path("token").asText(json.path("access_token").asText("")))
                    .filter(token -> !token.isEmpty());
        }
    }

    private URI realm(URI registry, String address) throws IOException {
        String who = "registry " + registry.getAuthority();
        URI realm;
        try {
            realm = URI.create(address);
        } catch (IllegalArgumentException e) {
            throw new IOException(who + " specifies a token service with an invalid address", e);
        }
        boolean plain = credentials instanceof RegistryCredentials.None
                || !registry.getScheme().equals("https");
        if (!HttpDialer.hasHost(realm)
                || !("https".equals(realm.getScheme()) || (plain && "http".equals(realm.getScheme())))) {
            throw new IOException(who + " wants credentials sent to '" + realm + "', which is not https");
        }
        return realm;
    }

    /** The challenge knows best how the host names the repository, but not which rights later requests need. */
    private String scope(Map<String, String> challenge) {
        if (purpose == RegistryPurpose.LOGIN) {
            return "";
        }
        String scope = challenge.getOrDefault("scope", "repository:" + repository + ":pull");
        return "&scope=" + encoded(scope.replaceFirst(":pull$", ":" + purpose.actions));
    }

    private static URI withQuery(URI realm, String query) {
        return URI.create(realm + (realm.getRawQuery() == null ? "?" : "&") + query);
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}

package dev.muster.worker.image.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.api.image.ImageReference;
import dev.muster.api.image.RegistryNames;
import dev.muster.worker.image.ImageFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Predicate;

/** Credentials for a registry. Their string form never shows a secret. */
sealed interface RegistryCredentials {

    record None() implements RegistryCredentials {}

    /** Sent as Basic authorization, to the registry or to the token service that it names. */
    record Password(String user, String password) implements RegistryCredentials {
        String basic() {
            return "Basic "
                    + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String toString() {
            return "Password of " + user;
        }
    }

    /** A refresh token, which the token service exchanges for an access token. */
    record IdentityToken(String token) implements RegistryCredentials {
        @Override
        public String toString() {
            return "IdentityToken";
        }
    }

    /** An access token, sent as it is. */
    record AccessToken(String token) implements RegistryCredentials {
        @Override
        public String toString() {
            return "AccessToken";
        }
    }

    /**
     * Reads the X-Registry-Auth header: base64url of Docker's AuthConfig; "" and "{}" hold no credentials. A header for
     * another registry is ignored, because credentials are stored with a service and outlive a change of its image.
     *
     * @param registry the registry to access, as named by {@link ImageReference}
     */
    static RegistryCredentials decode(String header, String registry) {
        return decode(header, server -> server.isEmpty() || RegistryNames.same(server, registry));
    }

    /** The credentials in the header, only if it names this host. */
    static RegistryCredentials naming(String header, String host) {
        return decode(header, server -> !server.isEmpty() && RegistryNames.same(server, host));
    }

    private static RegistryCredentials decode(String header, Predicate<String> servers) {
        if (header.isEmpty()) {
            return new None();
        }
        JsonNode json;
        try {
            // Both alphabets, with or without padding: clients differ.
            String urlSafe = header.strip().replace('+', '-').replace('/', '_').replace("=", "");
            json = new ObjectMapper().readTree(Base64.getUrlDecoder().decode(urlSafe));
        } catch (IOException | IllegalArgumentException e) {
            // Without the cause: its text could hold the secret.
            throw new ImageFailure(
                    ImageFailure.Kind.UNAUTHORIZED,
                    "the registry credentials that came with the service cannot be read: they must be"
                            + " base64-encoded JSON");
        }
        if (!servers.test(json.path("serveraddress").asText(""))) {
            return new None();
        }
        if (!json.path("registrytoken").asText("").isEmpty()) {
            return new AccessToken(json.path("registrytoken").asText(""));
        }
        if (!json.path("identitytoken").asText("").isEmpty()) {
            return new IdentityToken(json.path("identitytoken").asText(""));
        }
        String user = json.path("username").asText("");
        String password = json.path("password").asText("");
        if (user.isEmpty() && !json.path("auth").asText("").isEmpty()) {
            return decodePair(json.path("auth").asText(""));
        }
        return user.isEmpty() && password.isEmpty() ? new None() : new Password(user, password);
    }

    private static RegistryCredentials decodePair(String encoded) {
        try {
            String pair = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
            int colon = pair.indexOf(':');
            return colon < 0 ? new None() : new Password(pair.substring(0, colon), pair.substring(colon + 1));
        } catch (IllegalArgumentException e) {
            return new None();
        }
    }
}

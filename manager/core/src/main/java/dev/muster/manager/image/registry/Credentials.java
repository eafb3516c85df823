package dev.muster.manager.image.registry;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.muster.api.ClusterLogin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** A user name with its password or token. The string form has no secret. */
public record Credentials(String username, String secret) {
    public static final int MAX_USERNAME = 256;

    /** Enough for the tokens of cloud registries, and for a service account's key file. */
    public static final int MAX_SECRET = 16 * 1024;

    /** The name with which a credential helper says that the secret is an identity token. */
    private static final String TOKEN_USER = "<token>";

    private static final JsonMapper JSON = new JsonMapper();

    static Credentials of(ClusterLogin login) {
        try {
            var json = JSON.readTree(Base64.getUrlDecoder().decode(login.getAuth()));
            return new Credentials(
                    login.getUsername(), json.path(field(login.getUsername())).asText());
        } catch (IOException _) {
            // Without the cause: its text could hold the secret.
            throw new IllegalStateException("the stored login to " + login.getId() + " cannot be read");
        }
    }

    /** Whether both parts are there, are within their limits, and can be sent as Basic authorization. */
    public boolean isValid() {
        return !username.isEmpty()
                && username.length() <= MAX_USERNAME
                && username.chars().noneMatch(c -> c == ':' || Character.isISOControl(c))
                && !secret.isEmpty()
                && secret.length() <= MAX_SECRET;
    }

    /** The form of X-Registry-Auth. It names the registry, so that no client sends it to another. */
    public String auth(String registry) {
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("username", username)
                .put(field(username), secret)
                .put("serveraddress", registry);
        return Base64.getUrlEncoder().encodeToString(json.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static String field(String username) {
        return username.equals(TOKEN_USER) ? "identitytoken" : "password";
    }

    @Override
    public String toString() {
        return "Credentials of " + username;
    }
}

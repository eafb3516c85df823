package dev.muster.cli.auth;

import dev.muster.api.SetRegistryLoginRequest;
import dev.muster.api.image.ImageReference;
import dev.muster.api.image.RegistryNames;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.console.Console;
import dev.muster.cli.json.Json;
import dev.muster.cli.settings.ClientSettings;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The registry credentials in DOCKER_AUTH_CONFIG, or else in docker's config.json: {@code auths}, and the helper programs that {@code credHelpers} and
 * {@code credsStore} name. They are never printed.
 */
public final class RegistryCredentials {

    static final String DOCKER_HUB_KEY = "https://index.docker.io/v1/";
    private static final String TOKEN_USER = "<token>";

    static final String VARIABLE = "DOCKER_AUTH_CONFIG";

    private final Map<?, ?> ofVariable;
    private final ClientSettings config;
    private final CredentialProgram helper;

    private RegistryCredentials(Map<?, ?> ofVariable, ClientSettings config, CredentialProgram helper) {
        this.ofVariable = ofVariable;
        this.config = config;
        this.helper = helper;
    }

    /** Without a file there are no credentials. */
    public static RegistryCredentials load(Console console) {
        return new RegistryCredentials(
                ofVariable(console), ClientSettings.load(console), new CredentialProgram(console));
    }

    /** As with docker's client, a malformed value is only a warning: GitLab also puts other settings there. */
    private static Map<?, ?> ofVariable(Console console) {
        if (console.variable(VARIABLE).isBlank()) {
            return Map.of();
        }
        try {
            if (Json.parse(console.variable(VARIABLE)) instanceof Map<?, ?> all
                    && all.get("auths") instanceof Map<?, ?> auths) {
                auths.keySet().forEach(registry -> ofAuths(auths, text(registry)));
                return auths;
            }
        } catch (IllegalArgumentException | CommandFailure _) {
            // The reason could quote a password.
        }
        console.warn("WARNING: " + VARIABLE + " is ignored: it must be JSON such as"
                + " {\"auths\": {\"REGISTRY\": {\"auth\": \"USER:PASSWORD in base64\"}}}");
        return Map.of();
    }

    /** The value of X-Registry-Auth for a registry; empty if there are no credentials for it. */
    public String header(String registry) {
        String key = registry.equals(ImageReference.DOCKER_HUB) ? DOCKER_HUB_KEY : registry;
        Map<String, Object> auth = ofAuths(ofVariable, key).or(() -> find(key)).orElse(Map.of());
        if (auth.isEmpty()) {
            return "";
        }
        byte[] json = Json.compact(auth).getBytes(StandardCharsets.UTF_8);
        return Base64.getUrlEncoder().encodeToString(json);
    }

    /**
     * The user's password for a registry, as a login for the cluster. Tokens and the passwords of a cloud's helper are
     * left out, because they expire.
     */
    public Optional<SetRegistryLoginRequest> login(String registry) {
        String key = registry.equals(ImageReference.DOCKER_HUB) ? DOCKER_HUB_KEY : registry;
        var found = ofAuths(ofVariable, key);
        if (found.isEmpty() && !config.section("credHelpers").containsKey(key)) {
            found = find(key);
        }
        return found.filter(auth -> auth.containsKey("password"))
                .map(auth -> SetRegistryLoginRequest.newBuilder()
                        .setName(registry)
                        .setUsername(text(auth.get("username")))
                        .setPassword(text(auth.get("password")))
                        .build());
    }

    private Optional<Map<String, Object>> find(String registry) {
        String program = text(config.section("credHelpers").get(registry));
        if (program.isEmpty()) {
            program = config.text("credsStore");
        }
        if (!program.isEmpty()) {
            return helper.get(program, registry).map(found -> ofHelper(found, registry));
        }
        return ofAuths(config.section("auths"), registry);
    }

    private static Optional<Map<String, Object>> ofAuths(Map<?, ?> auths, String registry) {
        if (auths.get(registry) instanceof Map<?, ?> auth) {
            return ofFile(auth, registry);
        }
        return auths.entrySet().stream()
                .filter(entry -> RegistryNames.same(text(entry.getKey()), registry))
                .flatMap(entry -> entry.getValue() instanceof Map<?, ?> auth ? Stream.of(auth) : Stream.empty())
                .findFirst()
                .flatMap(auth -> ofFile(auth, registry));
    }

    private static String text(@Nullable Object value) {
        return value == null ? "" : value.toString();
    }

    private static Map<String, Object> ofHelper(Map<?, ?> found, String registry) {
        String user = text(found.get("Username"));
        String secret = text(found.get("Secret"));
        return user.equals(TOKEN_USER) ? token("identitytoken", secret, registry) : password(user, secret, registry);
    }

    private static Optional<Map<String, Object>> ofFile(Map<?, ?> auth, String registry) {
        for (String kind : List.of("registrytoken", "identitytoken")) {
            String token = text(auth.get(kind));
            if (!token.isEmpty()) {
                return Optional.of(token(kind, token, registry));
            }
        }
        String encoded = text(auth.get("auth"));
        if (encoded.isEmpty()) {
            String user = text(auth.get("username"));
            return user.isEmpty()
                    ? Optional.empty()
                    : Optional.of(password(user, text(auth.get("password")), registry));
        }
        String decoded;
        try {
            decoded = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            throw new CommandFailure("Error loading config file: the auth of " + registry + " is not base64");
        }
        int colon = decoded.indexOf(':');
        if (colon < 0) {
            throw new CommandFailure("Error loading config file: Invalid auth configuration file: the auth of "
                    + registry + " is not USER:PASSWORD");
        }
        return Optional.of(password(decoded.substring(0, colon), decoded.substring(colon + 1), registry));
    }

    private static Map<String, Object> token(String kind, String token, String registry) {
        Map<String, Object> auth = new LinkedHashMap<>();
        auth.put(kind, token);
        auth.put("serveraddress", registry);
        return auth;
    }

    static Map<String, Object> password(String user, String password, String registry) {
        Map<String, Object> auth = new LinkedHashMap<>();
        auth.put("username", user);
        auth.put("password", password);
        auth.put("serveraddress", registry);
        return auth;
    }
}

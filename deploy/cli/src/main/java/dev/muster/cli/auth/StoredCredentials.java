package dev.muster.cli.auth;

import dev.muster.api.image.ImageReference;
import dev.muster.api.image.RegistryNames;
import dev.muster.cli.console.Console;
import dev.muster.cli.json.Json;
import dev.muster.cli.settings.ClientSettings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stores credentials where docker's client does: with a helper program if the settings name one, otherwise in
 * config.json.
 */
final class StoredCredentials {

    private static final String AUTHS = "auths";

    private final Console console;
    private final ClientSettings settings;
    private final CredentialProgram helper;

    StoredCredentials(Console console) {
        this.console = console;
        this.settings = ClientSettings.load(console);
        this.helper = new CredentialProgram(console);
    }

    /** The key of a registry, as docker's client writes it. */
    static String key(String server) {
        String registry = RegistryNames.normal(server);
        return registry.isEmpty() || registry.equals(ImageReference.DOCKER_HUB)
                ? RegistryCredentials.DOCKER_HUB_KEY
                : registry;
    }

    /** The name of the credential helper for a registry; empty if there is none. */
    private String program(String key) {
        Object own = settings.section("credHelpers").get(key);
        return own == null ? settings.text("credsStore") : own.toString();
    }

    /** Stores credentials. Returns the file that now holds the readable password; empty if a helper keeps it. */
    Optional<Path> store(String key, String user, String password) {
        if (!console.variable(RegistryCredentials.VARIABLE).isBlank()) {
            console.warn(
                    "WARNING: credentials in " + RegistryCredentials.VARIABLE + " take precedence over this login");
        }
        String program = program(key);
        Map<String, Object> entry = new LinkedHashMap<>();
        if (program.isEmpty()) {
            byte[] pair = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
            entry.put("auth", Base64.getEncoder().encodeToString(pair));
        } else {
            helper.store(program, key, user, password);
        }
        Map<String, Object> auths = auths();
        auths.keySet().removeIf(known -> RegistryNames.same(known, key));
        auths.put(key, entry);
        Path file = write(auths);
        return program.isEmpty() ? Optional.of(file) : Optional.empty();
    }

    /** Removes credentials; false if there were none. */
    boolean erase(String key) {
        Map<String, Object> auths = auths();
        List<String> known = auths.keySet().stream()
                .filter(each -> RegistryNames.same(each, key))
                .toList();
        if (known.isEmpty()) {
            return false;
        }
        String program = program(key);
        if (!program.isEmpty()) {
            helper.erase(program, key);
        }
        known.forEach(auths::remove);
        write(auths);
        return true;
    }

    private Map<String, Object> auths() {
        return Json.copy(settings.section(AUTHS));
    }

    private Path write(Map<String, Object> auths) {
        Map<String, Object> all = settings.copy();
        all.put(AUTHS, auths);
        return ClientSettings.write(console, all);
    }
}

package dev.muster.api.template;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.muster.api.ContainerSpec;
import dev.muster.api.Driver;
import dev.muster.api.gotemplate.TemplateFailure;
import dev.muster.api.gotemplate.TemplateFunction;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Expands the payloads of secrets and configs that have a template driver. In addition to the placeholders of specs,
 * they may look up the container's environment, secrets and configs.
 *
 * @param values the values of {@link Placeholders}
 * @param container the expanded spec whose environment, secrets and configs are looked up
 * @param secrets data by id
 * @param configs data by id
 */
public record PayloadTemplates(
        Map<String, Object> values,
        ContainerSpec container,
        Function<String, ByteString> secrets,
        Function<String, ByteString> configs) {
    /** The only template driver that there is. */
    public static final String GO = "golang";

    /**
     * A payload as the container sees it.
     *
     * @param usesSecrets whether it contains the content of secrets, and is therefore secret itself
     */
    public record Payload(ByteString content, boolean usesSecrets) {}

    /**
     * Expands a payload.
     *
     * @param what names the secret or config in error messages
     * @param driver the template driver; if it has no name, the payload is unchanged
     * @throws TemplateFailure if it cannot be expanded
     */
    public Payload expand(String what, Driver driver, ByteString content) {
        if (driver.getName().isEmpty()) {
            return new Payload(content, false);
        }
        if (!driver.getName().equals(GO)) {
            throw new TemplateFailure("expanding " + what + " failed: template driver \"" + driver.getName()
                    + "\" is not supported: only " + GO + " is");
        }
        var lookups = new Lookups();
        try {
            var expanded = Expansion.payload(content.toByteArray(), values, lookups.functions());
            return new Payload(UnsafeByteOperations.unsafeWrap(expanded), lookups.secretsRead);
        } catch (TemplateFailure e) {
            throw new TemplateFailure("expanding " + what + " failed: " + e.getMessage());
        }
    }

    /**
     * Checks the syntax of the payload, independently of any container.
     *
     * @throws TemplateFailure if it is not a valid template
     */
    public static void check(Driver driver, ByteString content) {
        if (driver.getName().equals(GO)) {
            var nobody = new PayloadTemplates(
                    Map.of(), ContainerSpec.getDefaultInstance(), _ -> ByteString.EMPTY, _ -> ByteString.EMPTY);
            Expansion.check(content.toByteArray(), nobody.new Lookups().functions());
        }
    }

    /** The lookup functions that payloads have in addition to the placeholders. */
    private final class Lookups {
        private boolean secretsRead;

        Map<String, TemplateFunction> functions() {
            return Map.of(
                    "env", TemplateFunction.of(1, this::env),
                    "secret", TemplateFunction.of(1, this::secret),
                    "config", TemplateFunction.of(1, this::config));
        }

        private Object env(List<@Nullable Object> arguments) {
            var name = text(arguments, "env") + "=";
            String found = "";
            for (var each : container.getEnvList()) {
                var variable = Expansion.pack(each);
                if (variable.startsWith(name)) {
                    found = variable.substring(name.length());
                }
            }
            return found;
        }

        private Object secret(List<@Nullable Object> arguments) {
            var target = text(arguments, "secret");
            for (var reference : container.getSecretsList()) {
                if (Expansion.pack(reference.getFile().getName()).equals(target)) {
                    secretsRead = true;
                    return secrets.apply(reference.getSecretId()).toString(StandardCharsets.ISO_8859_1);
                }
            }
            throw new TemplateFailure("secret target " + target + " not found: the task has "
                    + container.getSecretsList().stream()
                            .map(reference -> Expansion.pack(reference.getFile().getName()))
                            .collect(Collectors.joining(", ")));
        }

        private Object config(List<@Nullable Object> arguments) {
            var target = text(arguments, "config");
            for (var reference : container.getConfigsList()) {
                if (reference.hasFile()
                        && Expansion.pack(reference.getFile().getName()).equals(target)) {
                    return configs.apply(reference.getConfigId()).toString(StandardCharsets.ISO_8859_1);
                }
            }
            throw new TemplateFailure("config target " + target + " not found: the task has "
                    + container.getConfigsList().stream()
                            .map(reference -> Expansion.pack(reference.getFile().getName()))
                            .collect(Collectors.joining(", ")));
        }

        private static String text(List<@Nullable Object> arguments, String function) {
            if (arguments.getFirst() instanceof String text) {
                return text;
            }
            throw new TemplateFailure(function + " takes one string");
        }
    }
}

package dev.muster.stack.convert;

import dev.muster.api.ConfigReference;
import dev.muster.api.CredentialSpec;
import dev.muster.api.Privileges;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.Value;
import java.util.List;
import java.util.Optional;

/** A service's {@code credential_spec}: one of a config, a file or a registry value. */
record CredentialSpecs(Namespace namespace, Value.Mapping stack, Problems problems) {
    private static final List<String> KINDS = List.of("config", "file", "registry");

    /**
     * Converts the credential spec. If it names a config, the service gets a reference to that config, for the runtime
     * only.
     */
    Optional<Privileges> convert(String service, Value.Mapping definition, List<ConfigReference> references) {
        Optional<Value.Mapping> written = definition.mapping("credential_spec");
        List<String> given = KINDS.stream()
                .filter(kind ->
                        written.filter(some -> !some.text(kind).isEmpty()).isPresent())
                .toList();
        if (given.isEmpty()) {
            return Optional.empty();
        }
        Value.Mapping spec = written.orElseThrow();
        if (given.size() > 1) {
            String all = given.size() == 2
                    ? "both " + given.get(0) + " and " + given.get(1)
                    : "all of " + String.join(", ", given);
            problems.add(spec.at(), "service " + service + ": invalid credential spec: cannot specify " + all);
            return Optional.empty();
        }
        CredentialSpec.Builder result =
                CredentialSpec.newBuilder().setFile(spec.text("file")).setRegistry(spec.text("registry"));
        String config = spec.text("config");
        if (!config.isEmpty()) {
            Optional<Value.Mapping> entry = stack.part("configs").mapping(config);
            if (entry.isEmpty()) {
                problems.add(spec.keyAt("config"), "service " + service + ": undefined config \"" + config + "\"");
                return Optional.empty();
            }
            String name = namespace.nameOf(config, entry.get());
            references.add(ConfigReference.newBuilder().setConfigName(name).build());
            result.setConfig(name);
        }
        return Optional.of(Privileges.newBuilder().setCredentialSpec(result).build());
    }
}

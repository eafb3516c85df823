package dev.muster.stack.convert;

import dev.muster.api.container.NameRules;
import dev.muster.api.text.LetterCase;
import dev.muster.stack.document.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Makes {@code container_name} and the aliases of {@code links} resolve, as aliases of the services that they mean. An
 * alias holds for a whole network, so a name that would mean two services gets a warning instead.
 */
final class ExtraAliases {

    /** A name for a service, in these networks of the file. */
    private record Alias(String key, Value written, String name, String service, Set<String> networks) {}

    private final Value.Mapping services;
    private final List<String> warnings;

    /** The services that each name, in lower case, would mean. */
    private final Map<String, Set<String>> meanings = new HashMap<>();

    private final Map<String, List<Alias>> byService = new HashMap<>();

    ExtraAliases(Value.Mapping stack, List<String> warnings) {
        this.services = stack.part("services");
        this.warnings = warnings;
        List<Alias> wanted = new ArrayList<>();
        services.fields().forEach((name, field) -> collect(name, (Value.Mapping) field.value(), wanted));
        wanted.forEach(alias -> means(alias.name(), alias.service()));
        wanted.forEach(this::decide);
    }

    /** The further names of a service in one of its networks, sorted. */
    List<String> of(String service, String network) {
        return byService.getOrDefault(service, List.of()).stream()
                .filter(alias -> alias.networks().contains(network))
                .map(Alias::name)
                .sorted()
                .toList();
    }

    private void collect(String name, Value.Mapping service, List<Alias> wanted) {
        means(name, name);
        service.mapping("networks")
                .ifPresent(networks -> networks.fields().keySet().stream()
                        .flatMap(network -> networks.mapping(network).stream())
                        .flatMap(attachment -> attachment.items("aliases").stream())
                        .forEach(alias -> means(((Value.Scalar) alias).text(), name)));
        service.scalar("container_name")
                .filter(own -> !own.text().isEmpty() && !own.text().equals(name))
                .ifPresent(own -> wanted.add(new Alias("container_name", own, own.text(), name, networks(service))));
        for (Value link : service.items("links")) {
            String[] parts = ((Value.Scalar) link).text().split(":", 2);
            Set<String> shared = new HashSet<>(networks(service));
            shared.retainAll(
                    services.mapping(parts[0]).map(ExtraAliases::networks).orElse(Set.of()));
            wanted.add(new Alias("links", link, parts[parts.length - 1], parts[0], shared));
        }
    }

    private static Set<String> networks(Value.Mapping service) {
        return NetworkModes.isAlone(service)
                ? Set.of()
                : service.mapping("networks")
                        .map(networks -> networks.fields().keySet())
                        .filter(names -> !names.isEmpty())
                        .orElse(Set.of(ServiceConverter.DEFAULT_NETWORK));
    }

    private void means(String name, String service) {
        meanings.computeIfAbsent(LetterCase.lower(name), _ -> new HashSet<>()).add(service);
    }

    private void decide(Alias alias) {
        String problem;
        if (services.mapping(alias.service()).isEmpty()) {
            problem = "the stack has no service " + alias.service();
        } else if (alias.networks().isEmpty()) {
            problem = alias.key().equals("links")
                    ? "the services share no network"
                    : "the service is not in an overlay network";
        } else if (alias.name().equals(alias.service())) {
            return;
        } else if (NameRules.problem("name", alias.name()).isPresent()) {
            problem = "it is not a host name";
        } else if (meanings.getOrDefault(LetterCase.lower(alias.name()), Set.of())
                        .size()
                > 1) {
            problem = "the name also refers to another service; use " + alias.service();
        } else {
            byService.computeIfAbsent(alias.service(), _ -> new ArrayList<>()).add(alias);
            return;
        }
        warnings.add(alias.written().at() + ": " + alias.key() + ": " + alias.name() + " does not resolve"
                + (alias.name().equals(alias.service()) ? "" : " to " + alias.service()) + ": " + problem);
    }
}

package dev.muster.stack.convert;

import dev.muster.api.container.DockerDirectory;
import dev.muster.api.container.HealthTests;
import dev.muster.stack.document.Dialect;
import dev.muster.stack.document.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns about keys of a stack file that have no effect. Each kind is reported once. */
final class Ignored {

    /** Keys of a service that stock {@code stack deploy} names in one line. */
    private static final List<String> UNSUPPORTED = List.of(
            "build",
            "cgroupns_mode",
            "cgroup_parent",
            "depends_on",
            "devices",
            "domainname",
            "external_links",
            "ipc",
            "links",
            "mac_address",
            "network_mode",
            "pid",
            "privileged",
            "restart",
            "security_opt",
            "shm_size",
            "userns_mode",
            "x-post_start",
            "x-pre_start",
            "x-pre_stop");

    private static final Map<String, String> DEPRECATED = new TreeMap<>(Map.of(
            "container_name",
            "Setting the container name is not supported.",
            "expose",
            "Exposing ports is unnecessary - services on the same network can access each other's"
                    + " containers on any port."));

    private static final String ADDRESSES = "tasks get their addresses from the network";
    private static final String LIMITS = "use deploy.resources to limit CPU and memory";
    private static final String OWN = "each container has its own";

    /** Keys of a service that have no meaning in a cluster. */
    private static final Map<String, String> NO_EFFECT = Map.ofEntries(
            Map.entry("x-pre-start", "the hook is named x-pre_start"),
            Map.entry("x-post-start", "the hook is named x-post_start"),
            Map.entry("x-pre-stop", "the hook is named x-pre_stop"),
            Map.entry("annotations", "use labels"),
            Map.entry("blkio_config", "disk bandwidth cannot be limited"),
            Map.entry("cgroup", OWN),
            Map.entry("cgroup_parent", OWN),
            Map.entry("cgroupns_mode", OWN),
            Map.entry("cpu_count", LIMITS),
            Map.entry("cpu_percent", LIMITS),
            Map.entry("cpu_rt_period", LIMITS),
            Map.entry("cpu_rt_runtime", LIMITS),
            Map.entry("cpu_shares", LIMITS),
            Map.entry("cpuset", LIMITS),
            Map.entry("develop", "it is only for local development"),
            Map.entry("device_cgroup_rules", "list the devices under devices:"),
            Map.entry("domainname", "put the full name in hostname:"),
            Map.entry(
                    "external_links",
                    "its aliases do not resolve; join the other service's network, and use its own name"),
            Map.entry("ipc", OWN),
            Map.entry("mac_address", ADDRESSES),
            Map.entry("mem_swappiness", LIMITS),
            Map.entry("memswap_limit", LIMITS),
            Map.entry("oom_kill_disable", "use oom_score_adj"),
            Map.entry("pid", OWN),
            Map.entry("storage_opt", "a container's own disk space cannot be limited: use a volume"),
            Map.entry("userns_mode", OWN),
            Map.entry("uts", OWN));

    /** Keys that a service has for one of its networks. */
    private static final List<String> OF_ATTACHMENTS = List.of(
            "ipv4_address",
            "ipv6_address",
            "link_local_ips",
            "mac_address",
            "interface_name",
            "priority",
            "gw_priority");

    private static final Pattern LABEL = Pattern.compile("(?i)(node|engine)\\.labels\\..+");

    private Ignored() {}

    static List<String> warnings(Value.Mapping stack, Dialect dialect) {
        List<String> warnings = new ArrayList<>(preferences(stack));
        warnings.addAll(tests(stack));
        warnings.addAll(binds(stack));
        warnings.addAll(
                switch (dialect) {
                    case COMPOSE -> noEffect(stack);
                    case SWARM -> stock(stack);
                });
        return warnings;
    }

    private static Stream<Value.Mapping> services(Value.Mapping stack) {
        return stack.part("services").fields().values().stream().map(field -> (Value.Mapping) field.value());
    }

    /** The keys that the services use in their network attachments. */
    private static Stream<String> attachmentKeys(Value.Mapping stack) {
        return services(stack)
                .flatMap(service -> service.part("networks").fields().values().stream())
                .filter(field -> field.value() instanceof Value.Mapping)
                .flatMap(field -> ((Value.Mapping) field.value()).fields().keySet().stream());
    }

    /** One line for each reason. */
    private static List<String> noEffect(Value.Mapping stack) {
        Map<String, TreeSet<String>> keys = new TreeMap<>();
        services(stack)
                .flatMap(service -> service.fields().keySet().stream())
                .filter(NO_EFFECT::containsKey)
                .forEach(key -> keys.computeIfAbsent(NO_EFFECT.get(key), _ -> new TreeSet<>())
                        .add(key));
        attachmentKeys(stack)
                .filter(OF_ATTACHMENTS::contains)
                .forEach(key ->
                        keys.computeIfAbsent(ADDRESSES, _ -> new TreeSet<>()).add(key));
        return keys.entrySet().stream()
                .map(entry -> String.join(", ", entry.getValue())
                        + (entry.getValue().size() == 1 ? " has" : " have") + " no effect here: " + entry.getKey())
                .sorted()
                .toList();
    }

    /** The warnings that Docker's {@code stack deploy} prints, in its words. */
    private static List<String> stock(Value.Mapping stack) {
        TreeSet<String> used = services(stack)
                .flatMap(service -> service.fields().keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        TreeSet<String> unsupported = attachmentKeys(stack)
                .filter(key -> key.equals("ipv4_address") || key.equals("ipv6_address"))
                .collect(Collectors.toCollection(TreeSet::new));
        UNSUPPORTED.stream().filter(used::contains).forEach(unsupported::add);
        List<String> warnings = new ArrayList<>();
        if (!unsupported.isEmpty()) {
            warnings.add("Ignoring unsupported options: " + String.join(", ", unsupported) + "\n");
        }
        String deprecated = DEPRECATED.entrySet().stream()
                .filter(entry -> used.contains(entry.getKey()))
                .map(entry -> entry.getKey() + ": " + entry.getValue() + "\n\n")
                .collect(Collectors.joining());
        if (!deprecated.isEmpty()) {
            warnings.add("Ignoring deprecated options:\n\n" + deprecated);
        }
        return warnings;
    }

    /** Preferences work for the values of labels only. Without a preference, tasks are spread over the nodes. */
    private static List<String> preferences(Value.Mapping stack) {
        return services(stack)
                .flatMap(service -> service.part("deploy").part("placement").items("preferences").stream())
                .flatMap(preference -> ((Value.Mapping) preference).scalar("spread").stream())
                .filter(spread -> !LABEL.matcher(spread.text()).matches())
                .map(spread -> spread.at() + ": spread: " + spread.text()
                        + " has no effect (expected node.labels.NAME; without a preference, tasks are spread"
                        + " over the nodes)")
                .toList();
    }

    private static List<String> binds(Value.Mapping stack) {
        return services(stack)
                .flatMap(service -> service.items("volumes").stream())
                .map(Value.Mapping.class::cast)
                .filter(volume -> volume.text("type").equals("bind"))
                .flatMap(bind ->
                        DockerDirectory.warning(bind.text("source")).map(text -> bind.at() + ": " + text).stream())
                .toList();
    }

    /** Warns about health checks that do nothing, because their list does not say how to run the command. */
    private static List<String> tests(Value.Mapping stack) {
        return services(stack)
                .map(service -> service.part("healthcheck").items("test"))
                .filter(test -> !test.isEmpty() && test.getFirst() instanceof Value.Scalar)
                .map(test -> (Value.Scalar) test.getFirst())
                .filter(first -> !HealthTests.hasForm(List.of(first.text())))
                .map(first -> first.at() + ": healthcheck.test has no effect: a list must begin with CMD, CMD-SHELL or"
                        + " NONE (write [\"CMD\", \"" + first.text() + "\", …])")
                .toList();
    }
}

package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.NodeState;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.network.PortAddresses;
import dev.muster.api.service.Replicas;
import dev.muster.manager.dashboard.view.Facts.Fact;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.index.NetworkUse;
import dev.muster.manager.text.Words;
import dev.muster.manager.text.difference.Differences;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Every field that is set in a service's spec, in groups, under its name in stack files. Pure. The values of environment
 * variables and of mounts' driver options are left out.
 */
public record Definition(List<Group> groups, List<Port> ports) {
    private static final int MAX_ROWS = 100;
    private static final int MAX_CHARACTERS = 2000;

    /** The groups, in the order of the page. */
    public enum Topic {
        /** Has the fields that no other topic has, so also those that are added to specs. */
        CONTAINER("Container", "$^"),
        ENVIRONMENT("Environment", "environment\\."),
        HEALTH("Health check", "healthcheck\\."),
        HOOKS("Hooks", "(?=pre_start|post_start|pre_stop)"),
        PORTS("Ports", "ports\\."),
        NETWORKS("Networks", "networks\\.|deploy\\.(?=endpoint_mode)|(?=dns|extra_hosts|addresses)"),
        MOUNTS("Mounts", "volumes\\."),
        SECRETS("Secrets", "secrets\\."),
        CONFIGS("Configs", "configs\\."),
        PLACEMENT("Placement", "deploy\\.placement\\."),
        RESOURCES("Resources", "deploy\\.resources\\.|(?=devices)"),
        RESTART("Restart policy", "deploy\\.restart_policy\\."),
        UPDATE("Update policy", "deploy\\.update_config\\."),
        ROLLBACK("Rollback policy", "deploy\\.rollback_config\\."),
        DEPENDENCIES("Depends on", "depends_on\\."),
        LOGGING("Logging", "logging\\."),
        SECURITY("Security", "security\\.|(?=cap_|privileged|sysctls|ulimits)"),
        LABELS("Labels of the service", "deploy\\.labels\\."),
        CONTAINER_LABELS("Labels of the containers", "labels\\.");

        private final String title;

        private final Pattern prefix;

        /** @param prefix the start of its fields' names, which is not shown */
        Topic(String title, String prefix) {
            this.title = title;

            this.prefix = Pattern.compile("^(?:" + prefix + ")");
        }

        public String title() {
            return title;
        }

        private static Topic of(String field) {
            return Arrays.stream(values())
                    .filter(topic -> topic.prefix.matcher(field).find())
                    .findFirst()
                    .orElse(CONTAINER);
        }
    }

    /** The fields of a topic; {@code more} counts those that have no row. */
    public record Group(Topic topic, List<Fact> facts, int more) {}

    /**
     * A published port.
     *
     * @param link the URL for a browser; empty if the port is not for browsers, or is open on no node
     */
    public record Port(String text, String link) {}

    static Definition of(ClusterState state, Service service) {
        Map<Topic, List<Fact>> topics = new EnumMap<>(Topic.class);
        fields(state, service).forEach((field, value) -> {
            Topic topic = Topic.of(field);
            String name = topic == Topic.CONTAINER
                    ? field.replaceFirst("^deploy\\.", "")
                    : topic.prefix.matcher(field).replaceFirst("");
            String text = value.length() > MAX_CHARACTERS ? value.substring(0, MAX_CHARACTERS) + "…" : value;
            topics.computeIfAbsent(topic, _ -> new ArrayList<>())
                    .add(new Fact(name.replaceFirst("^platforms#[0-9]+$", "or"), text));
        });
        return new Definition(
                topics.entrySet().stream()
                        .map(topic -> new Group(
                                topic.getKey(),
                                topic.getValue().stream().limit(MAX_ROWS).toList(),
                                Math.max(0, topic.getValue().size() - MAX_ROWS)))
                        .toList(),
                ports(state, service.getEndpoint().getPortsList()));
    }

    private static Map<String, String> fields(ClusterState state, Service service) {
        ServiceSpec spec = service.getSpec();
        Map<String, String> all = new Differences(id -> networkName(state, id), false).fields(spec);
        Map<String, String> fields = new LinkedHashMap<>();
        String[] image = spec.getTask().getContainer().getImage().split("@", 2);
        fields.put("image", image[0]);
        if (image.length > 1) {
            fields.put("digest", image[1]);
        }
        fields.put("mode", Replicas.mode(spec));
        all.forEach(fields::putIfAbsent);
        for (Mount mount : spec.getTask().getContainer().getMountsList()) {
            for (String option :
                    new TreeSet<>(mount.getVolume().getDriver().getOptionsMap().keySet())) {
                fields.merge(
                        "volumes." + mount.getTarget(),
                        ", volume.options." + option + "=" + Differences.HIDDEN,
                        String::concat);
            }
        }
        // Of a log driver's options, only an address can have a password.
        spec.getTask()
                .getLogDriver()
                .getOptionsMap()
                .forEach((name, value) ->
                        fields.put("logging.options." + name, value.contains("@") ? Differences.HIDDEN : value));
        var addresses = service.getEndpoint().getVirtualIpsList();
        if (!addresses.isEmpty()) {
            fields.put("addresses", Words.join(addresses, ip -> NetworkUse.bare(ip.getAddress())));
        }
        return fields;
    }

    static String portText(PortConfig port) {
        return PortAddresses.prefix(port) + port.getPublishedPort() + " → " + port.getTargetPort();
    }

    public static List<Port> ports(ClusterState state, List<PortConfig> ports) {
        String host = state.nodes().values().stream()
                .filter(node -> node.getStatus().getState() == NodeState.NODE_READY)
                .map(node -> node.getStatus().getAddress())
                .filter(address -> !address.isEmpty())
                .findFirst()
                .map(address -> address.contains(":") ? "[" + address + "]" : address)
                .orElse("");
        return ports.stream()
                .limit(MAX_ROWS)
                .map(port -> {
                    boolean browsers = !host.isEmpty()
                            && port.getHostIp().isEmpty()
                            && port.getProtocol() == PortProtocol.PROTOCOL_TCP
                            && port.getPublishedPort() > 0;
                    return new Port(portText(port), browsers ? "http://" + host + ":" + port.getPublishedPort() : "");
                })
                .toList();
    }

    static String networkName(ClusterState state, String id) {
        return state.network(id).map(Names::of).orElse(id);
    }
}

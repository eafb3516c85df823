package dev.muster.node.host;

import static java.util.Map.entry;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.api.network.Subnet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Translates the keys of Docker's daemon.json into options of this daemon. Pure. */
final class DaemonKeys {

    /** Keys with one value, and their option. */
    private static final Map<String, String> SINGLE = Map.ofEntries(
            entry("containerd", "containerd"),
            entry("cgroup-parent", "cgroup-parent"),
            entry("log-driver", "log-driver"),
            entry("max-concurrent-downloads", "max-concurrent-downloads"),
            entry("max-concurrent-uploads", "max-concurrent-uploads"),
            entry("metrics-addr", "metrics-addr"),
            entry("swarm-default-advertise-addr", "advertise-addr"),
            entry("tlscacert", "tlscacert"),
            entry("tlscert", "tlscert"),
            entry("tlskey", "tlskey"),
            entry("userns-remap", "userns-remap"));

    /** Keys with a list, and the option for each item. */
    private static final Map<String, String> LISTS = Map.ofEntries(
            entry("registry-mirrors", "registry-mirror"),
            entry("insecure-registries", "insecure-registry"),
            entry("labels", "label"),
            entry("node-generic-resources", "generic-resource"),
            entry("dns", "dns"),
            entry("dns-search", "dns-search"),
            entry("cdi-spec-dirs", "cdi-spec-dir"),
            entry("dns-opts", "dns-opt"));

    /** Keys for which Muster supports only one value. */
    private static final Map<String, Fixed> FIXED = Map.of(
            "live-restore", new Fixed("true", "containers always keep running when the daemon stops"),
            "userland-proxy", new Fixed("false", "the kernel forwards published ports"),
            "icc", new Fixed("false", "in the default bridge network, containers reach each other only through links"),
            "storage-driver", new Fixed("overlay2", "layers are always stored with overlayfs"),
            "ip-forward", new Fixed("true", "containers need forwarding to reach the outside"),
            "ip-masq", new Fixed("true", "containers reach the outside with the host's address"),
            "iptables", new Fixed("true", "Muster always manages its own rules, in nftables"),
            "ip6tables", new Fixed("true", "Muster always manages its own rules, in nftables; see --no-ipv6-ports"),
            "ipv6", new Fixed("false", "IPv6 is a setting of each network: network create --ipv6"),
            "default-runtime", new Fixed("runc", "choose the program that starts containers with --oci-runtime"));

    /** Keys that change nothing here, with the reason. */
    private static final Map<String, String> NO_EFFECT = Map.of(
            "builder", "it configures BuildKit, which Muster does not have",
            "experimental", "Muster has no experimental mode",
            "features", "Muster has none of Docker's optional features");

    /** Keys that are refused, with what takes their place. */
    private static final Map<String, String> INSTEAD = Map.of(
            "bip", "set the subnet of this host's containers with \"default-address-pools\" or --egress-subnet",
            "fixed-cidr", "set the subnet of this host's containers with \"default-address-pools\" or --egress-subnet",
            "mtu",
                    "networks follow the MTU of the host's interface, up to 1500; for another one, create them with --opt com.docker.network.driver.mtu=N",
            "runtimes", "choose the one program that starts containers with --oci-runtime");

    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cntrl}|=\\h|\\h(=|$)");

    private record Fixed(String value, String reason) {}

    private final JsonNode file;
    private final List<String> options = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    private DaemonKeys(JsonNode file) {
        this.file = file;
    }

    /**
     * What one key of the file means.
     *
     * @param options each as {@code --name=value}
     * @param notes what the operator may not expect of it
     * @param problem why the key cannot be used; it follows the key's name
     */
    record Setting(String key, List<String> options, List<String> notes, Optional<String> problem) {}

    /** @throws IllegalArgumentException if the file is not an object */
    static List<Setting> settings(JsonNode file) {
        var settings = new ArrayList<Setting>();
        for (var field : fields(file)) {
            var keys = new DaemonKeys(file);
            Optional<String> problem = Optional.empty();
            try {
                keys.take(field.getKey(), field.getValue());
            } catch (IllegalArgumentException e) {
                problem = Optional.ofNullable(e.getMessage());
            }
            if (keys.options.stream().anyMatch(INVISIBLE.asPredicate())) {
                keys.notes.add("\"" + field.getKey()
                        + "\" has a value with a control character, or a leading or trailing space, which"
                        + " becomes part of the value");
            }
            settings.add(new Setting(field.getKey(), keys.options, keys.notes, problem));
        }
        return settings;
    }

    private void take(String key, JsonNode value) {
        switch (key) {
            case "log-opts" ->
                fields(value).forEach(each -> add("log-opt", each.getKey() + "=" + text(each.getValue())));
            case "default-ulimits" -> fields(value).forEach(each -> ulimit(each.getKey(), each.getValue()));
            case "default-address-pools" -> pools(items(value));
            case "hosts" -> items(value).forEach(each -> host(text(each)));
            case "proxies" -> fields(value).forEach(each -> proxy(each.getKey(), text(each.getValue())));
            case "data-root" ->
                throw new IllegalArgumentException(
                        "points to Docker's data: remove it, and give Muster another directory with --data-dir");
            case "group" -> add(key, text(value).isEmpty() ? "root" : text(value));
            case "tls", "tlsverify" -> truth(value);
            case "ip-forward-no-drop" -> add(key, truth(value) ? "true" : "");
            case "debug" -> add("log-level", truth(value) ? "DEBUG" : "");
            case "log-level" -> add("log-level", file.path("debug").asBoolean() ? "" : level(text(value)));
            case "storage-opts" ->
                items(value)
                        .forEach(each -> require(
                                text(each).startsWith("overlay2.override_kernel_check="),
                                "has " + each + ", which is not supported"));
            default -> takeFromTables(key, value);
        }
    }

    private void takeFromTables(String key, JsonNode value) {
        String single = SINGLE.get(key);
        String repeated = LISTS.get(key);
        Fixed fixed = FIXED.get(key);
        if (single != null) {
            add(single, text(value));
        } else if (repeated != null) {
            items(value).forEach(each -> add(repeated, text(each)));
        } else if (fixed != null) {
            require(text(value).equals(fixed.value()), "can only be " + fixed.value() + ": " + fixed.reason());
        } else if (NO_EFFECT.containsKey(key)) {
            notes.add("\"" + key + "\" has no effect: " + NO_EFFECT.get(key));
        } else {
            require(
                    isOff(value),
                    "is not supported: remove it" + (INSTEAD.containsKey(key) ? "; " + INSTEAD.get(key) : ""));
            notes.add("\"" + key + "\" has no effect: Muster has no such setting");
        }
    }

    /** Whether the value asks for nothing. */
    private static boolean isOff(JsonNode value) {
        return value.isContainerNode() ? value.isEmpty() : value.asText().matches("false|0|");
    }

    /** An empty value means the default, as for Docker. */
    private void add(String option, String value) {
        if (!value.isEmpty()) {
            options.add("--" + option + "=" + value);
        }
    }

    private static String level(String word) {
        return switch (word) {
            case "warn" -> "WARNING";
            case "fatal" -> "ERROR";
            default -> word;
        };
    }

    private void ulimit(String name, JsonNode limits) {
        add("default-ulimit", name + "=" + member(limits, "Soft") + ":" + member(limits, "Hard"));
    }

    /** The network "bridge" gets the first subnet of the first pool, as in Docker. */
    private void pools(List<JsonNode> pools) {
        pools.stream().map(DaemonKeys::firstSubnet).toList().stream()
                .findFirst()
                .ifPresent(first -> add("egress-subnet", first.toString()));
        pools.forEach(
                pool -> add("default-address-pool", "base=" + member(pool, "base") + ",size=" + member(pool, "size")));
    }

    private static Subnet firstSubnet(JsonNode pool) {
        String base = member(pool, "base");
        String size = member(pool, "size");
        var all = Subnet.parse(base)
                .orElseThrow(
                        () -> new IllegalArgumentException("has the base " + base + ", which is not an IPv4 subnet"));
        require(
                size.matches("[12]?\\d") && Integer.parseInt(size) >= all.prefixBits(),
                "has the size " + size + ", which must be from " + all.prefixBits() + " to 29");
        return new Subnet(all.first(), Integer.parseInt(size));
    }

    private void host(String url) {
        if (url.equals("fd://") || url.equals("unix://")) {
            add("socket-link", "/var/run/docker.sock");
        } else if (url.startsWith("unix:///")) {
            add("socket-link", url.substring("unix://".length()));
        } else {
            require(url.matches("tcp://.+"), "has " + url + ", which is neither unix://PATH nor tcp://HOST:PORT");
            require(
                    file.path("tlsverify").asBoolean(),
                    "has " + url
                            + ", which needs \"tlsverify\": true. Without it, anyone on the network would have root"
                            + " access to this host");
            add("docker-addr", url.substring("tcp://".length()));
        }
    }

    private void proxy(String name, String value) {
        require(
                name.matches("(https?|no)-proxy"),
                "has \"" + name + "\", which is not http-proxy, https-proxy or no-proxy");
        add(name, value);
    }

    /** Go reads these names case-insensitively. */
    private static String member(JsonNode object, String name) {
        return fields(object).stream()
                .filter(field -> field.getKey().equalsIgnoreCase(name))
                .map(field -> text(field.getValue()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("has an entry without \"" + name + "\""));
    }

    private static List<Map.Entry<String, JsonNode>> fields(JsonNode value) {
        require(value.isObject(), "must be an object: {...}");
        return value.propertyStream()
                .filter(field -> !field.getValue().isNull())
                .toList();
    }

    private static List<JsonNode> items(JsonNode value) {
        require(value.isArray(), "must be a list: [...]");
        return value.valueStream().toList();
    }

    private static String text(JsonNode value) {
        require(value.isValueNode() && !value.isNull(), "needs a single value instead of a list, an object or null");
        return value.canConvertToExactIntegral() && value.canConvertToLong()
                ? Long.toString(value.asLong())
                : value.asText();
    }

    private static boolean truth(JsonNode value) {
        require(value.isBoolean(), "must be true or false");
        return value.booleanValue();
    }

    private static void require(boolean right, String otherwise) {
        if (!right) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}

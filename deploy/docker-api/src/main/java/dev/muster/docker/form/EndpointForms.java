package dev.muster.docker.form;

import static dev.muster.docker.form.StandaloneForms.at;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.StandaloneSpec;
import dev.muster.api.container.ContainerLink;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.network.Subnet;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The forms of a container's settings for its networks. Pure. */
public final class EndpointForms {
    private static final int SHORT_ID = 12;

    private static final Form<NetworkAttachmentConfig> ADDRESSES = Form.of(NetworkAttachmentConfig.getDefaultInstance())
            .some("IPv4Address")
            .some("IPv6Address")
            .some("LinkLocalIPs", "link_local_addresses");

    private static final Form<NetworkAttachmentConfig> ENDPOINT = Form.of(NetworkAttachmentConfig.getDefaultInstance())
            .group("IPAMConfig", config -> !ADDRESSES.write(config).isEmpty(), ADDRESSES)
            .orNull("Links", "links")
            .some("Aliases")
            .some("MacAddress")
            .orNull("DriverOpts", "driver_opts")
            .always("GwPriority", "gateway_priority");

    private EndpointForms() {}

    /** What the user has asked for. The caller adds what the container has got. */
    public static ObjectNode asked(NetworkAttachmentConfig config) {
        return JsonNodeFactory.instance.objectNode().putNull("IPAMConfig").setAll(ENDPOINT.write(config));
    }

    /** A container's settings for one network; they may be missing. */
    public static NetworkAttachmentConfig endpoint(String network, JsonNode settings) {
        var config = (settings.isObject()
                        ? ENDPOINT.read(settings, network)
                        : NetworkAttachmentConfig.getDefaultInstance())
                .toBuilder();
        if (isDerived(config.getMacAddress(), at(settings, "IPAddress").asText(""))) {
            config.clearMacAddress();
        }
        return config.setTarget(network.equals("default") ? PredefinedNetwork.BRIDGE.word() : network)
                .build();
    }

    /**
     * Whether a container with this IP address has this hardware address anyway. Next to that address it is no wish: a
     * client has copied both from the description of another container.
     */
    private static boolean isDerived(String mac, String address) {
        return Subnet.address(address)
                .filter(number -> new Mac(Ipv4.of(number)).toString().equals(mac))
                .isPresent();
    }

    /** The networks in the body of {@code POST /containers/create}. Older clients name the links and the hardware address of the first apart. */
    static List<NetworkAttachmentConfig> created(JsonNode body) {
        var endpoints = at(at(body, "NetworkingConfig"), "EndpointsConfig");
        var host = at(body, "HostConfig");
        var mode = at(body, "NetworkDisabled").asBoolean()
                ? "none"
                : at(host, "NetworkMode").asText("");
        var names = new LinkedHashSet<String>();
        if (!mode.isEmpty() && !mode.equals("default")) {
            // In a copied description, the mode may be the id of a network that is listed by its name.
            names.add(endpoints.properties().stream()
                    .filter(each -> mode.length() >= SHORT_ID
                            && at(each.getValue(), "NetworkID").asText("").startsWith(mode))
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .orElse(mode));
        }
        endpoints.fieldNames().forEachRemaining(names::add);
        var byTarget = new LinkedHashMap<String, NetworkAttachmentConfig>();
        for (var name : names.isEmpty() ? Set.of("default") : names) {
            var config = endpoint(name, endpoints.path(name));
            byTarget.merge(
                    config.getTarget(),
                    config,
                    (one, other) -> one.toBuilder().mergeFrom(other).build());
        }
        var networks = new ArrayList<>(byTarget.values());
        var first = networks.getFirst().toBuilder();
        var links = new LinkedHashSet<>(first.getLinksList());
        at(host, "Links").forEach(link -> links.add(PlainCodecs.text(link, "HostConfig.Links")));
        var mac = at(body, "MacAddress").asText("");
        first.clearLinks().addAllLinks(links).setMacAddress(mac.isEmpty() ? first.getMacAddress() : mac);
        networks.set(0, first.build());
        return networks;
    }

    /** The links in the network "bridge", each as {@code /TARGET:/CONTAINER/ALIAS}. */
    static JsonNode legacyLinks(StandaloneSpec spec) {
        var links = JsonNodeFactory.instance.arrayNode();
        spec.getNetworksList().stream()
                .filter(config -> PredefinedNetwork.of(config.getTarget()).isPresent())
                .flatMap(config -> config.getLinksList().stream())
                .map(ContainerLink::parse)
                .forEach(link -> links.add("/" + link.container() + ":/" + spec.getName() + "/" + link.alias()));
        return links.isEmpty() ? NullNode.getInstance() : links;
    }
}

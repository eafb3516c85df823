package dev.muster.docker.migration;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.api.Ipam;
import dev.muster.api.IpamConfig;
import dev.muster.api.NetworkSpec;
import dev.muster.api.network.Subnet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tells what a user has asked for in a network from what the swarm has chosen. Docker's list of networks mixes both, and
 * only a task shows the network's own spec. Pure.
 *
 * @param specs by id, of the networks with tasks
 * @param pools from which the swarm takes subnets
 */
record AskedNetworks(Map<String, JsonNode> specs, List<Subnet> pools, int prefixBits) {
    private static final String VXLAN_IDS = "com.docker.network.driver.overlay.vxlanid_list";

    static AskedNetworks of(JsonNode swarm, JsonNode tasks) {
        var specs = new HashMap<String, JsonNode>();
        for (var task : tasks) {
            task.path("NetworksAttachments")
                    .forEach(one -> specs.put(one.at("/Network/ID").asText(), one.at("/Network/Spec")));
        }
        var named = swarm.path("DefaultAddrPool");
        var pools =
                named.isEmpty() ? Stream.of("10.0.0.0/8") : named.valueStream().map(JsonNode::asText);
        return new AskedNetworks(
                specs,
                pools.flatMap(pool -> Subnet.parse(pool).stream()).toList(),
                swarm.path("SubnetSize").asInt(24));
    }

    NetworkSpec spec(String id, NetworkSpec inUse) {
        var spec = inUse.toBuilder().clearIpam();
        if (inUse.getDriver().getName().equals("overlay")) {
            spec.clearScope().getDriverBuilder().removeOptions(VXLAN_IDS);
        }
        var ipam = Ipam.newBuilder();
        var driver = inUse.getIpam().getDriver();
        if (!driver.getName().matches("(default)?") || driver.getOptionsCount() > 0) {
            ipam.setDriver(driver);
        }
        for (var config : inUse.getIpam().getConfigsList()) {
            var subnet = Subnet.parse(config.getSubnet());
            // The swarm writes the gateway that it has chosen into the spec too.
            var asked = subnet.filter(one -> Subnet.text(one.first() + 1).equals(config.getGateway()))
                            .isPresent()
                    ? config.toBuilder().clearGateway().build()
                    : config;
            if (isAsked(id, asked)) {
                ipam.addConfigs(asked);
            }
        }
        return (ipam.hasDriver() || ipam.getConfigsCount() > 0 ? spec.setIpam(ipam) : spec).build();
    }

    private boolean isAsked(String id, IpamConfig config) {
        var spec = specs.get(id);
        if (spec != null) {
            return spec.at("/IPAMOptions/Configs").findValuesAsText("Subnet").contains(config.getSubnet());
        }
        return !config.toBuilder().clearSubnet().build().equals(IpamConfig.getDefaultInstance())
                || Subnet.parse(config.getSubnet())
                        .filter(subnet -> subnet.prefixBits() == prefixBits
                                && pools.stream().anyMatch(pool -> pool.contains(subnet)))
                        .isEmpty();
    }
}

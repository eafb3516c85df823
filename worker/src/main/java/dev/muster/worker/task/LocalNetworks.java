package dev.muster.worker.task;

import dev.muster.api.Ipam;
import dev.muster.api.LocalAttachments;
import dev.muster.api.Network;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.NetworkSpec;
import dev.muster.api.Reason.Code;
import dev.muster.api.check.LocalNetworkCheck;
import dev.muster.api.container.ContainerIds;
import dev.muster.api.container.ContainerLink;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.network.Subnet;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The networks of this host: bridges, macvlan networks, and configurations. Knows what a container has in them. Thread-safe. */
public final class LocalNetworks {
    /** A shorter start of an id could be the name of an overlay network, such as "db". */
    private static final int MIN_ID_PREFIX = 4;

    private volatile List<Network> networks = List.of();
    private volatile Supplier<Stream<NetworkAttachmentConfig>> wishes = Stream::empty;

    public List<Network> all() {
        return networks;
    }

    /** Changes nothing in the kernel: see {@link TaskNetworks#define}. */
    public void set(List<Network> all) {
        networks = List.copyOf(all);
    }

    /** Names the source of the settings of all containers, so that none gets an address for which another has asked. */
    public void respect(Supplier<Stream<NetworkAttachmentConfig>> settings) {
        wishes = settings;
    }

    /** Those that containers can join. */
    static List<Network> usable(List<Network> all) {
        return all.stream()
                .filter(network -> !network.getSpec().getConfigOnly())
                .toList();
    }

    /** Finds a network by its name, or by the start of its id. */
    public Optional<Network> find(String reference) {
        var all = networks;
        var byId = all.stream()
                .filter(network ->
                        reference.length() >= MIN_ID_PREFIX && network.getId().startsWith(reference))
                .toList();
        return named(reference).or(() -> byId.size() == 1 ? Optional.of(byId.getFirst()) : Optional.empty());
    }

    public Optional<Network> named(String name) {
        return networks.stream()
                .filter(network -> network.getSpec().getAnnotations().getName().equals(name))
                .findFirst();
    }

    /**
     * The spec with the subnets and the options of the network that it names with {@code config_from}.
     *
     * @throws RpcFailure if there is none here, or the result is not valid
     */
    public NetworkSpec configured(NetworkSpec spec) {
        var config = named(spec.getConfigFrom())
                .map(Network::getSpec)
                .filter(NetworkSpec::getConfigOnly)
                .orElseThrow(() -> new RpcFailure(
                        RpcCode.NOT_FOUND,
                        "network " + spec.getAnnotations().getName()
                                + ": this node has no configuration \"" + spec.getConfigFrom()
                                + "\": create it on this node with `muster network create --config-only`"));
        var merged = spec.toBuilder().setIpv6(config.getIpv6()).setIpam(config.getIpam());
        merged.getDriverBuilder().putAllOptions(config.getDriver().getOptionsMap());
        LocalNetworkCheck.configuration(merged.build());
        return merged.build();
    }

    /** These subnets, each with its first address as the gateway unless it has another. */
    public static Ipam withGateways(Ipam ipam) {
        var filled = ipam.toBuilder();
        for (var config : filled.getConfigsBuilderList()) {
            if (config.getGateway().isEmpty()) {
                Subnet.parse(config.getSubnet())
                        .ifPresent(subnet -> config.setGateway(Subnet.text(subnet.first() + 1)));
                Subnet.parse6(config.getSubnet())
                        .ifPresent(subnet -> config.setGateway(
                                Subnet.text(subnet.firstNumber().add(BigInteger.ONE))));
            }
        }
        return filled.build();
    }

    /** What a container has in the networks of this host. */
    LocalAttachments of(AssignedTask assigned) {
        var all = LocalAttachments.newBuilder();
        for (var config : assigned.revision().stream()
                .flatMap(revision -> revision.getTask().getNetworksList().stream())
                .toList()) {
            config.getLinksList().stream()
                    .map(ContainerLink::parse)
                    .forEach(link -> all.putLinks(link.alias(), link.container()));
            if (config.getTarget().equals(PredefinedNetwork.BRIDGE.id())) {
                all.setEgressMac(config.getMacAddress())
                        .addAllEgressLinkLocalAddresses(config.getLinkLocalAddressesList());
            }
            assigned.network(config.getTarget())
                    .filter(network ->
                            !PredefinedNetwork.is(network) && !NetworkDriver.OVERLAY.drives(network.getSpec()))
                    .ifPresent(network -> all.addNetworksBuilder()
                            .setNetwork(NetworkDriver.isLocal(network.getSpec()) ? network : onThisNode(network))
                            .setConfig(config)
                            .addAllPromised(promised(network)));
        }
        if (all.getNetworksCount() > 0 || TaskNames.isStandalone(assigned.task())) {
            all.addNames(TaskNames.containerName(assigned.task()))
                    .addNames(ContainerIds.shortId(ContainerIds.of(assigned.id())));
        }
        return all.build();
    }

    /** A macvlan network of the cluster, with this node's configuration. */
    private Network onThisNode(Network network) {
        try {
            var spec = configured(network.getSpec());
            return network.toBuilder()
                    .setSpec(spec)
                    .setIpam(withGateways(spec.getIpam()))
                    .build();
        } catch (RpcFailure e) {
            throw TaskFailure.fatal(Code.NETWORK_FAILED, e.text());
        }
    }

    private List<String> promised(Network network) {
        return wishes.get()
                .filter(config -> !(config.getIpv4Address() + config.getIpv6Address()).isEmpty()
                        && find(config.getTarget()).equals(Optional.of(network)))
                .flatMap(config -> Stream.of(config.getIpv4Address(), config.getIpv6Address()))
                .toList();
    }
}

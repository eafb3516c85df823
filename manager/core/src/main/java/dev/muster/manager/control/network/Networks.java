package dev.muster.manager.control.network;

import dev.muster.api.CreateNetworkRequest;
import dev.muster.api.CreateNetworkResponse;
import dev.muster.api.Filter;
import dev.muster.api.GetNetworkRequest;
import dev.muster.api.GetNetworkResponse;
import dev.muster.api.Ids;
import dev.muster.api.Ipam;
import dev.muster.api.IpamConfig;
import dev.muster.api.ListNetworksRequest;
import dev.muster.api.ListNetworksResponse;
import dev.muster.api.Names;
import dev.muster.api.Network;
import dev.muster.api.NetworkSpec;
import dev.muster.api.RemoveNetworkRequest;
import dev.muster.api.RemoveNetworkResponse;
import dev.muster.api.ServiceSpec;
import dev.muster.api.check.NetworkSpecCheck;
import dev.muster.api.label.LabelPlace;
import dev.muster.api.label.RouteLabels;
import dev.muster.api.network.DualStack;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.network.NetworkFeatures;
import dev.muster.api.network.PortAddresses;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.network.Subnet;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Filters;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.service.placement.AddressSpace;
import dev.muster.manager.service.placement.HostNetworks;
import dev.muster.manager.service.placement.Ipv6Subnets;
import dev.muster.manager.service.placement.SmallestLink;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.query.AttachedContainers;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The networks of the cluster. The allocator assigns their addresses, and also deletes networks that are pending deletion. */
public final class Networks {
    private static final Set<String> FILTERS = Set.of("id", "name", "label", "driver", "scope", "type", "dangling");
    private static final Set<String> TYPES = Set.of("custom", "builtin");

    private final Transactions transactions;
    private final RandomGenerator random;

    public Networks(Transactions transactions, RandomGenerator random) {
        this.transactions = transactions;
        this.random = random;
    }

    public CreateNetworkResponse create(CreateNetworkRequest request) {
        ControlFailure.check(() -> NetworkSpecCheck.check(request.getSpec()));
        ControlFailure.check(
                LabelPlace.NETWORK.refusal(request.getSpec().getAnnotations().getLabelsMap()));
        var id = Ids.create(random);
        var written = transactions.write("CreateNetwork", Network.class, (state, changes) -> {
            var network = created(state, id, request.getSpec());
            changes.create(network);
            return network;
        });
        // Falls back to the network as it was written, if it has been removed since.
        return CreateNetworkResponse.newBuilder()
                .setNetwork(transactions.afterwards().network(id).orElse(written))
                .addAllWarnings(warnings(transactions.read(), request.getSpec()))
                .build();
    }

    /** The new network, if the spec is allowed in this state. */
    public static Network created(ClusterState state, String id, NetworkSpec spec) {
        var name = spec.getAnnotations().getName();
        if (state.networkNamed(name).isPresent()) {
            throw ControlFailure.exists("network with name " + name + " already exists");
        }
        if (spec.getIngress()) {
            state.selections().ingress().ifPresent(present -> {
                throw ControlFailure.exists("ingress network (" + present.getId() + ") is already present");
            });
        }
        NetworkFeatures.vni(spec)
                .filter(vni -> state.networks().values().stream().anyMatch(other -> other.getVni() == vni))
                .ifPresent(vni -> {
                    throw ControlFailure.precondition("another network has the VXLAN identifier " + vni);
                });
        if (NetworkFeatures.vni(spec).equals(Optional.of(NetworkFeatures.LEASE_VNI))) {
            throw ControlFailure.precondition("the VXLAN identifier " + NetworkFeatures.LEASE_VNI
                    + " is reserved for failovers: choose another one");
        }
        overlap(state, spec.getIpam()).ifPresent(overlap -> {
            throw ControlFailure.precondition(overlap);
        });
        DualStack.named(spec)
                .flatMap(subnet -> Ipv6Subnets.conflict(state, subnet))
                .ifPresent(conflict -> {
                    throw ControlFailure.precondition(conflict);
                });
        if (spec.getIngress()) {
            // Each host has an address in this network, and would route traffic for the other hosts into it.
            for (var config : spec.getIpam().getConfigsList()) {
                HostNetworks.conflict(state, config.getSubnet()).ifPresent(conflict -> {
                    throw ControlFailure.precondition(conflict
                            + ": nodes could no longer reach each other; choose a subnet that contains no host");
                });
            }
        }
        return Network.newBuilder().setId(id).setSpec(spec).build();
    }

    /** Warnings about behaviour that the user may not expect. */
    public static List<String> warnings(ClusterState state, NetworkSpec spec) {
        boolean overlay = NetworkDriver.OVERLAY.drives(spec);
        var overlaps = spec.getIpam().getConfigsList().stream()
                .map(IpamConfig::getSubnet)
                .flatMap(subnet -> HostNetworks.conflict(state, subnet)
                        .or(() -> overlay ? HostNetworks.overlap(state, subnet) : Optional.empty())
                        .stream())
                .map(conflict -> conflict + ": its containers cannot reach hosts in that subnet");
        return Stream.concat(
                        NetworkSpecCheck.warnings(spec).stream(),
                        Stream.concat(overlaps, SmallestLink.warning(state, spec).stream())
                                .map(text -> "network " + spec.getAnnotations().getName() + ": " + text))
                .toList();
    }

    /** Says which of the subnets overlaps with one of a network. */
    public static Optional<String> overlap(ClusterState state, Ipam ipam) {
        return ipam.getConfigsList().stream()
                .flatMap(config -> Subnet.parse(config.getSubnet()).stream())
                .flatMap(wanted -> state.networks().values().stream()
                        .flatMap(network -> overlap(network.getIpam(), wanted)
                                .or(() -> overlap(network.getSpec().getIpam(), wanted))
                                .map(taken -> "subnet " + wanted + " overlaps with " + taken + " of network "
                                        + Names.of(network))
                                .stream()))
                .findFirst();
    }

    private static Optional<Subnet> overlap(Ipam ipam, Subnet wanted) {
        return ipam.getConfigsList().stream()
                .flatMap(config -> Subnet.parse(config.getSubnet()).stream())
                .filter(wanted::overlaps)
                .findFirst();
    }

    public GetNetworkResponse get(GetNetworkRequest request) {
        var state = transactions.read();
        var network = Lookup.network(state, request.getId());
        return GetNetworkResponse.newBuilder()
                .setNetwork(network)
                .addAllSubnets(new AddressSpace(network).bySubnet(state.networkUse(network.getId())))
                .build();
    }

    public ListNetworksResponse list(ListNetworksRequest request) {
        var state = transactions.read();
        var named = Filters.of(request.getFiltersList(), FILTERS).withId(state.networks());
        return ListNetworksResponse.newBuilder()
                .addAllNetworks(select(named, request.getFiltersList(), network -> unused(state, network)))
                .build();
    }

    /** Applies the filters to these networks and the predefined ones. */
    public static List<Network> select(Collection<Network> networks, List<Filter> filters, Predicate<Network> unused) {
        var wanted = Filters.of(filters, FILTERS);
        return Stream.concat(
                        networks.stream().filter(network -> !PredefinedNetwork.is(network)),
                        Stream.of(PredefinedNetwork.values()).map(PredefinedNetwork::network))
                .filter(network -> !network.getPendingDelete() && matches(wanted, network, unused))
                .toList();
    }

    private static boolean matches(Filters filters, Network network, Predicate<Network> unused) {
        var annotations = network.getSpec().getAnnotations();
        var lowerName = LetterCase.lower(annotations.getName());
        boolean predefined = PredefinedNetwork.is(network);
        return filters.prefix("id", network.getId())
                && filters.any("name", value -> lowerName.contains(LetterCase.lower(value)))
                && filters.labels("label", annotations.getLabelsMap())
                && filters.exact("driver", NetworkDriver.word(network.getSpec()))
                && filters.exact("scope", NetworkDriver.scope(network.getSpec()))
                && filters.word("type", predefined ? "builtin" : "custom", TYPES)
                && filters.any("dangling", value -> isTrue(value) == (!predefined && unused.test(network)));
    }

    private static boolean isTrue(String value) {
        return switch (LetterCase.lower(value)) {
            case "true", "1" -> true;
            case "false", "0" -> false;
            default -> throw ControlFailure.invalid("invalid filter 'dangling=" + value + "'");
        };
    }

    private static boolean unused(ClusterState state, Network network) {
        return state.servicesUsing(ObjectKey.network(network.getId())).isEmpty()
                && state.tasksByNetwork(network.getId()).isEmpty()
                && AttachedContainers.anyIn(state, network.getId()).isEmpty()
                && !(network.getSpec().getIngress()
                        && state.services().values().stream().anyMatch(service -> needsIngress(service.getSpec())));
    }

    public static String notRemovable(Network predefined) {
        return Names.of(predefined) + " is a pre-defined network and cannot be removed";
    }

    public RemoveNetworkResponse remove(RemoveNetworkRequest request) {
        transactions.commit("RemoveNetwork", (state, changes) -> {
            var network = Lookup.network(state, request.getId());
            if (PredefinedNetwork.is(network)) {
                throw ControlFailure.denied(notRemovable(network));
            }
            requireUnused(state, network, Set.of());
            changes.update(network.toBuilder().setPendingDelete(true).build());
            return network.getId();
        });
        return RemoveNetworkResponse.getDefaultInstance();
    }

    /**
     * Refuses if a remaining service, or one of its tasks, needs the network. Tasks that are about to stop do not block
     * the removal: the network is deleted after the last of them.
     *
     * @param leaving ids of services that are removed in the same change
     */
    public static void requireUnused(ClusterState state, Network network, Set<String> leaving) {
        AttachedContainers.anyIn(state, network.getId()).ifPresent(container -> {
            throw ControlFailure.precondition("network " + Names.of(network) + " is in use by " + container);
        });
        // A service that has left the network still has tasks in it until its update is complete.
        var others = network.getSpec().getIngress()
                ? state.services().values().stream().filter(service -> needsIngress(service.getSpec()))
                : state.tasksByNetwork(network.getId()).values().stream()
                        .flatMap(task -> state.service(task.getServiceId()).stream());
        var users = Stream.concat(state.servicesUsing(ObjectKey.network(network.getId())).values().stream(), others)
                .filter(service -> !service.getPendingDelete() && !leaving.contains(service.getId()))
                .map(Names::of)
                .distinct()
                .sorted()
                .toList();
        if (!users.isEmpty()) {
            var named = (users.size() == 1 ? "service " : "services ") + String.join(", ", users);
            throw ControlFailure.precondition(
                    network.getSpec().getIngress()
                            ? "ingress network cannot be removed because " + named + " depends on it"
                            : "network " + Names.of(network) + " is in use by " + named);
        }
    }

    public static boolean needsIngress(ServiceSpec spec) {
        return !RouteLabels.ports(spec).isEmpty()
                || spec.getEndpoint().getPortsList().stream().anyMatch(PortAddresses::isIngress);
    }
}

package dev.muster.manager.dashboard.view.network;

import dev.muster.api.ContainerAttachment;
import dev.muster.api.IpamConfig;
import dev.muster.api.Names;
import dev.muster.api.Network;
import dev.muster.api.Service;
import dev.muster.manager.dashboard.view.Facts;
import dev.muster.manager.dashboard.view.Facts.Fact;
import dev.muster.manager.dashboard.view.FormFields;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.Page;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.Stacks;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.index.NetworkUse;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A network's page: its members and their addresses. Pure. */
public record NetworkView(
        Summary summary,
        NetworksView.Row network,
        Map<String, String> fields,
        List<Member> members,
        Page<Container> containers,
        List<Fact> facts)
        implements PageView {
    private static final int MAX_MEMBERS = 200;

    /**
     * A service in the network.
     *
     * @param address the address at which other services reach it; empty if only its tasks have addresses
     */
    public record Member(String service, String address, long tasks) {}

    /** A stand-alone container. Its address is empty until it has one. */
    public record Container(String name, String nodeId, String node, String address) {}

    /** Why the network cannot be removed; empty if it can. */
    public String inUse() {
        if (network.removes()) {
            return "";
        }
        return !network.users().isNone()
                ? "A service uses it"
                : network.hasOnlyContainers() ? "A container uses it" : "Published ports and routes need it";
    }

    /** Empty if there is no such network. */
    public static Optional<NetworkView> of(PageModel model, String nameOrId, Query query) {
        return model.state()
                .networkNamed(nameOrId)
                .or(() -> model.state().network(nameOrId))
                .filter(network -> !network.getPendingDelete())
                .map(network -> of(model, network, query));
    }

    private static NetworkView of(PageModel model, Network network, Query query) {
        ClusterState state = model.state();
        var row = NetworksView.row(state, network);
        var containers = containers(state, network);
        return new NetworkView(
                summary(row, containers.size()),
                row,
                FormFields.of(network.getId(), network.getMeta()),
                members(state, network),
                Page.of(containers, "", query.page()),
                facts(model, network));
    }

    private static Summary summary(NetworksView.Row row, int containers) {
        if (!row.error().isEmpty()) {
            return new Summary(Mark.BAD, row.name() + " has no subnet.", Words.sentence(row.error()), row.name());
        }

        String free = row.addresses().all() == 0
                ? "Each node assigns its own addresses."
                : Words.count(row.addresses().free(), "address is", "addresses are") + " free.";
        var users = new ArrayList<String>();
        if (!row.users().isNone()) {
            users.add(Words.count(row.users().count(), "service", "services"));
        }
        if (containers > 0) {
            users.add(Words.count(containers, "stand-alone container", "stand-alone containers"));
        }
        return new Summary(
                row.mark(),
                users.isEmpty()
                        ? "No service uses " + row.name() + "."
                        : row.name() + " connects " + Words.list(users) + ".",
                free,
                row.name());
    }

    private static List<Member> members(ClusterState state, Network network) {
        Map<String, Long> tasks = state.tasksByNetwork(network.getId()).values().stream()
                .collect(Collectors.groupingBy(task -> task.getServiceId(), Collectors.counting()));
        return tasks.entrySet().stream()
                .flatMap(entry -> state.service(entry.getKey()).stream()
                        .map(service -> new Member(Names.of(service), address(service, network), entry.getValue())))
                .sorted(Comparator.comparing(Member::service))
                .limit(MAX_MEMBERS)
                .toList();
    }

    private static List<Container> containers(ClusterState state, Network network) {
        return state.nodesIn(network.getId()).values().stream()
                .flatMap(node -> node.getContainersList().stream()
                        .map(ContainerAttachment::getPlace)
                        .filter(place -> place.getNetworkId().equals(network.getId()))
                        .map(place -> new Container(
                                place.getAliases(0),
                                node.getId(),
                                Nodes.name(node),
                                NetworkUse.bare(place.getAddress()))))
                .sorted(Comparator.comparing(Container::name).thenComparing(Container::node))
                .toList();
    }

    private static String address(Service service, Network network) {
        return service.getEndpoint().getVirtualIpsList().stream()
                .filter(ip -> ip.getNetworkId().equals(network.getId()))
                .map(ip -> NetworkUse.bare(ip.getAddress()))
                .findFirst()
                .orElse("");
    }

    private static List<Fact> facts(PageModel model, Network network) {
        var config = network.getIpam().getConfigsList().stream().findFirst().orElse(IpamConfig.getDefaultInstance());
        return new Facts()
                .add("id", network.getId())
                .add("subnet", config.getSubnet())
                .add("range", config.getRange())
                .add("gateway", config.getGateway())
                .add("IPv6 subnet", network.getSubnet6())
                .add("MTU", network.getMtu() == 0 ? "" : Integer.toString(network.getMtu()))
                .add("kind", NetworksView.kind(network))
                .add("stack", Stacks.of(network.getSpec().getAnnotations()))
                .add("created", model.age(network.getMeta().getCreatedAt()).dateTime())
                .list();
    }
}

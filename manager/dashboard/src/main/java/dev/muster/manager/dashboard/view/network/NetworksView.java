package dev.muster.manager.dashboard.view.network;

import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.PublishMode;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.manager.dashboard.view.Meter;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.Page;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.UsedBy;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.service.placement.AddressSpace;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.query.AttachedContainers;
import dev.muster.manager.text.Words;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The list of networks: which services can reach each other, and whether addresses are running out. Pure. */
public record NetworksView(Summary summary, Page<Row> networks, Host host) implements PageView {
    /**
     * The node whose own networks the page shows. Only that one is asked.
     *
     * @param id empty if no node has the name
     * @param choices other names to offer, and this one
     */
    public record Host(String id, String name, List<String> choices) {
        /** Nobody reads a longer list; users type a name instead. */
        private static final int MAX_CHOICES = 200;

        static Host of(ClusterState state, String asked) {
            var choices = state.nodes().values().stream()
                    .map(node -> Nodes.reference(state, node))
                    .sorted()
                    .limit(MAX_CHOICES)
                    .toList();
            String name = asked.isEmpty() && !choices.isEmpty() ? choices.getFirst() : asked;
            var node = state.node(name)
                    .or(() -> state.nodesCalled(name).values().stream().findFirst());
            return new Host(node.map(Node::getId).orElse(""), name, choices);
        }
    }

    /**
     * A network.
     *
     * @param hasOnlyContainers whether stand-alone containers use it, and no service does
     * @param removes whether it can be removed: nothing uses it
     * @param error why it has no subnet; empty if it has one
     */
    public record Row(
            String name,
            String subnet,
            Addresses addresses,
            String kind,
            UsedBy users,
            boolean hasOnlyContainers,
            boolean removes,
            String error) {

        Mark mark() {
            return !error.isEmpty() ? Mark.BAD : addresses.scarce() ? Mark.WARN : Mark.OK;
        }
    }

    /** How many of a network's addresses are taken. */
    public record Addresses(long taken, long all) {
        private static final int FEW = 10;

        static Addresses of(ClusterState state, Network network) {
            var space = new AddressSpace(network);
            long free = space.free(state.networkUse(network.getId()));
            return new Addresses(space.size() - free, space.size());
        }

        /** Whether few addresses are left. An update may need one more address for each task. */
        boolean scarce() {
            return all > 0 && free() < Math.min(FEW, all / 4 + 1);
        }

        long free() {
            return all - taken;
        }

        public int percent() {
            return Meter.percent(taken, all);
        }
    }

    public static NetworksView of(ClusterState state, Query query) {
        List<Row> rows = state.networks().values().stream()
                .filter(network -> !PredefinedNetwork.is(network))
                .filter(network -> !network.getPendingDelete())
                .map(network -> row(state, network))
                .sorted(Comparator.comparing((Row row) -> !row.mark().isTrouble())
                        .thenComparing(Row::name))
                .toList();
        return new NetworksView(
                summary(rows),
                Page.of(
                        rows,
                        row -> String.join(
                                " ",
                                row.name(),
                                row.subnet(),
                                row.kind(),
                                row.users().text()),
                        query),
                Host.of(state, query.text("node")));
    }

    static Row row(ClusterState state, Network network) {
        UsedBy users = users(state, network);
        boolean containers = users.isNone()
                && AttachedContainers.anyIn(state, network.getId()).isPresent();
        return new Row(
                Names.of(network),
                Words.join(network.getIpam().getConfigsList(), config -> config.getSubnet()),
                Addresses.of(state, network),
                kind(network),
                users,
                containers,
                users.isNone() && !containers && !network.getSpec().getIngress(),
                network.getErr());
    }

    /** All services with a published port or a route to their tasks are in the ingress network. */
    public static UsedBy users(ClusterState state, Network network) {
        return network.getSpec().getIngress()
                ? UsedBy.of(state.services().values().stream()
                        .filter(service -> !service.getPendingDelete())
                        .filter(service -> service.getSpec().getEndpoint().getPortsList().stream()
                                        .anyMatch(port -> port.getPublishMode() == PublishMode.PUBLISH_INGRESS)
                                || state.routes().ofService(service.getId()).stream()
                                        .anyMatch(route -> route.getRedirect().isEmpty()))
                        .map(Names::of)
                        .toList())
                : UsedBy.of(state, new ObjectKey(Kind.KIND_NETWORK, network.getId()));
    }

    static String kind(Network network) {
        return network.getSpec().getIngress()
                ? "published ports, routes"
                : Stream.of(
                                NetworkDriver.MACVLAN.drives(network.getSpec()) ? "macvlan" : "",
                                network.getSpec().getInternal() ? "internal" : "",
                                network.getSpec().getAttachable() ? "attachable" : "")
                        .filter(word -> !word.isEmpty())
                        .collect(Collectors.joining(", "));
    }

    private static Summary summary(List<Row> rows) {
        List<String> unused = rows.stream().filter(Row::removes).map(Row::name).toList();
        return rows.stream()
                .filter(row -> row.mark().isTrouble())
                .findFirst()
                .map(row -> row.error().isEmpty()
                        ? new Summary(
                                Mark.WARN,
                                row.name() + " has "
                                        + Words.count(row.addresses().free(), "address", "addresses")
                                        + " left.",
                                "Tasks that get no address wait. Use a network with a larger subnet.",
                                "few addresses left")
                        : new Summary(
                                Mark.BAD, row.name() + " has no subnet.", Words.sentence(row.error()), "no subnet"))
                .orElseGet(() -> new Summary(
                        Mark.OK,
                        rows.size() == 1
                                ? "The network has free addresses."
                                : "All " + rows.size() + " networks have free addresses.",
                        unused.isEmpty()
                                ? ""
                                : unused.size() > 3
                                        ? unused.size() + " of them are not used."
                                        : Words.list(unused) + (unused.size() == 1 ? " is" : " are") + " not used.",
                        "networks"));
    }
}

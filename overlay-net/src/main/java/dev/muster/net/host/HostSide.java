package dev.muster.net.host;

import dev.muster.api.NodeNetwork;
import dev.muster.api.NodeProblem;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.net.bridge.BridgeLinks;
import dev.muster.net.bridge.BridgeNetwork;
import dev.muster.net.bridge.BridgeNetworks;
import dev.muster.net.config.OverlayConfig;
import dev.muster.net.lb.ForwardTable;
import dev.muster.net.lb.HostTable;
import dev.muster.net.lb.WrittenTable;
import dev.muster.net.link.HostLinks;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.overlay.LocalNetwork;
import dev.muster.net.plan.Balance;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.PublishedPort;
import dev.muster.net.plan.ServicePlan;
import dev.muster.net.repair.OverlayException;
import dev.muster.net.repair.Part;
import dev.muster.net.repair.PreflightFinding;
import dev.muster.net.tunnel.Tunnels;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The overlay's parts in the host's own namespace: the egress bridge, the bridge networks, the link into the ingress network, and the table
 * of published ports. The overlay calls this class under its lock.
 */
public final class HostSide implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(HostSide.class.getName());

    private final NetworkNamespace host;
    private final HostLinks links;
    private final WrittenTable<HostTable.State> table;
    private final EgressBridge egress;
    private final BridgeNetworks bridges;
    private final Ipv4 underlay;
    private final int tunnelPort;
    private final TunnelTracking tracking;
    private final DataPath path;
    private final ForeignFirewalls firewalls;
    private final Forwarding forwarding;
    private final Ipv6Ports ipv6;
    private final PortFlows flows;
    private final Hairpins hairpins;
    private final SortedMap<PublishedPort, HostTable.Target> hostPorts = new TreeMap<>();

    // The addresses of ports that are open on one address only.
    private final Map<PublishedPort, String> hostPortAddresses = new HashMap<>();
    private Map<PublishedPort, String> meshAddresses = Map.of();

    private Balance<PublishedPort> mesh = Balance.empty();
    /** The ingress network that the host is a member of. */
    private @Nullable LocalNetwork ingress;

    private SortedSet<Ipv4> peers = new TreeSet<>();
    private Set<Ipv4> leasePeers = Set.of();
    private Set<Integer> daemonPorts = Set.of();
    private boolean encrypts;
    private Set<HostTable.Target> closed = Set.of();
    private Set<HostTable.Link> linked = Set.of();

    /**
     * Until this is true, the table of the previous daemon stays in force, because this daemon does not know the
     * published ports yet.
     */
    private boolean programmed;

    private volatile Optional<NodeProblem> unserved = Optional.empty();

    private HostSide(OverlayConfig config, NetworkNamespace host, HostLinks links, DataPath path) {
        this.host = host;
        this.links = links;
        this.egress = new EgressBridge(
                links, InterfaceAddress.parse(config.egressSubnet()).subnet(), path);
        this.table = HostTable.open(host, config.tableName());
        this.underlay = Ipv4.parse(config.underlayAddress());
        this.tunnelPort = config.vxlanPort();
        this.tracking = new TunnelTracking(host);
        this.path = path;
        this.firewalls = ForeignFirewalls.open(config, host);
        this.forwarding = new Forwarding(config, host, links).start();
        this.ipv6 = new Ipv6Ports(config, host, links, forwarding, egress::members);
        this.bridges = new BridgeNetworks(
                config,
                new BridgeLinks(host, links.socket(), config.prefix(), path.mtu()),
                () -> forwarding.enable(ForwardTable.Version.V6),
                ipv6::active);
        this.flows = new PortFlows(host, links, false);
        this.hairpins = new Hairpins(config, host, links);
    }

    /** Throws {@link OverlayException} if the underlay's address or the egress subnet cannot be used here. */
    public static HostSide open(OverlayConfig config, NetworkNamespace host) {
        var links = HostLinks.open(host, config.prefix());
        var path = new DataPath(config, links);
        EgressSubnet.check(config, links).ifPresent(PreflightFinding::throwIfFatal);
        OffloadWarning.log(config, links);
        return new HostSide(config, host, links, path);
    }

    /** Removes all of the overlay's links and rules from the host's namespace. */
    public static void remove(OverlayConfig config, NetworkNamespace host) {
        try (var links = HostLinks.open(host, config.prefix());
                var forwarding = new Forwarding(config, host, links);
                var table = HostTable.open(host, config.tableName());
                var hairpins = new Hairpins(config, host, links);
                var bridges = new BridgeNetworks(
                        config, new BridgeLinks(host, links.socket(), config.prefix(), 0), () -> {}, () -> false)) {
            bridges.remove();
            table.remove();
            hairpins.remove();
            new Ipv6Ports(config, host, links, forwarding, Map::of).remove();
            forwarding.remove();
            links.removeAll();
            ForeignFirewalls.remove(config, host);
        }
    }

    /** Callable from any thread. */
    public NodeNetwork describe() {
        return firewalls.describe(path.describe()).setIpv6Ports(ipv6.active()).build();
    }

    /** Callable from any thread. */
    public List<PreflightFinding> closedFirewalls() {
        return firewalls.closed();
    }

    /** Callable from any thread. */
    public Optional<NodeProblem> unservedPorts() {
        return unserved;
    }

    public Ipv6Ports ipv6() {
        return ipv6;
    }

    public HostLinks links() {
        return links;
    }

    public DataPath path() {
        return path;
    }

    public EgressBridge egress() {
        return egress;
    }

    public BridgeNetworks bridges() {
        return bridges;
    }

    /** See {@link BridgeNetworks#define}. */
    public void define(List<BridgeNetwork> networks) {
        bridges.define(networks);
        if (programmed) {
            checkFirewalls();
            apply();
        }
    }

    public void admit(List<Integer> tcpPorts) {
        firewalls.admit(tcpPorts);
    }

    private void checkFirewalls() {
        firewalls.check(tunnelPorts(), bridges.linkNames());
    }

    /** Repairs the host's links and rules. Returns whether anything was wrong. */
    public boolean repair() {
        boolean any = egress.repair();
        if (ingress != null) {
            any |= links.joinIngress(ingress.bridge());
        }
        boolean rewritten = table.check();
        flows.repair(rewritten);
        any |= rewritten;
        any |= forwarding.repair();
        if (tracking.check()) {
            apply();
        }
        if (programmed) {
            checkFirewalls();
        }
        return any;
    }

    /**
     * Applies the routing mesh of the ingress network, or removes it if there is none.
     *
     * @param hosts the underlay addresses of all hosts that have tunnels to this one
     */
    public void program(Optional<LocalNetwork> wanted, SortedSet<Ipv4> hosts, boolean anyEncrypted) {
        if (ingress != null && wanted.filter(ingress::equals).isEmpty()) {
            links.leaveIngress();
            ingress = null;
        }
        var member = wanted.map(found -> found.tables().nodeAddress());
        var cutOff = ingress == null ? member.flatMap(links::addressCutOffBy) : Optional.<Ipv4>empty();
        if (wanted.isEmpty() || cutOff.isPresent()) {
            links.leaveIngress();
            ingress = null;
        } else if (ingress != wanted.get()) {
            links.joinIngress(wanted.get().bridge());
            ingress = wanted.get();
        }
        peers = hosts;
        if (encrypts != anyEncrypted) {
            encrypts = anyEncrypted;
            checkFirewalls();
        }
        programmed = true;
        balance();
        cutOff.ifPresent(address -> {
            throw OverlayException.fatal("the ingress network's subnet " + member.orElseThrow()
                    + " contains this host's"
                    + " own address " + address + ": joining it would cut off other hosts. Published ports are"
                    + " not open here until there is an ingress network with another subnet");
        });
    }

    /** Also lets these hosts send to the tunnel port. They need not share a network with this one. */
    public void leasePeers(Set<Ipv4> hosts) {
        if (!hosts.equals(leasePeers)) {
            leasePeers = hosts;
            apply();
        }
    }

    /** Reserves the TCP ports on which other nodes reach this daemon, in addition to the tunnel port. */
    public void reserve(Set<Integer> tcpPorts) {
        if (!tcpPorts.equals(daemonPorts)) {
            daemonPorts = Set.copyOf(tcpPorts);
            balance();
        }
    }

    private List<Integer> tunnelPorts() {
        var ports = new ArrayList<>(List.of(tunnelPort));
        if (encrypts) {
            ports.addAll(Tunnels.ports(tunnelPort));
        }
        return ports;
    }

    /** The ports on which other nodes reach this one, whatever services publish. */
    private Set<PublishedPort> reserved() {
        var ports = new HashSet<PublishedPort>();
        tunnelPorts().forEach(port -> ports.add(new PublishedPort(PortProtocol.PROTOCOL_UDP, port)));
        daemonPorts.forEach(port -> ports.add(new PublishedPort(PortProtocol.PROTOCOL_TCP, port)));
        return ports;
    }

    /** Blocks these endpoints for the containers of this node. */
    public void close(Set<InetSocketAddress> endpoints) {
        closed = endpoints.stream()
                .map(one -> new HostTable.Target(Ipv4.parse(one.getAddress().getHostAddress()), one.getPort()))
                .collect(Collectors.toSet());
        apply();
        bridges.block(closed);
    }

    /** Opens these connections on the egress bridge, and no others. */
    public void link(Set<HostTable.Link> all) {
        if (!all.equals(linked)) {
            linked = all;
            hairpins.follow(egress.gateway().address(), publishers());
            apply();
        }
    }

    private void balance() {
        var published = Optional.ofNullable(ingress)
                .map(network -> ServicePlan.published(network.tables()))
                .orElseGet(TreeMap::new);
        var ours = new TreeSet<>(published.keySet());
        ours.retainAll(reserved());
        var problem = ours.stream()
                .findFirst()
                .map(port -> Part.of("port " + port)
                        .failed("it is not served, because nodes use it to reach each other. Publish another port"));
        if (!problem.equals(unserved)) {
            problem.ifPresent(found -> LOG.log(System.Logger.Level.WARNING, found.getMessage()));
        }
        unserved = problem;
        published.keySet().removeAll(reserved());
        mesh = mesh.follow(published);
        meshAddresses = ingress == null ? Map.of() : ServicePlan.addressed(ingress.tables());
        apply();
    }

    /** Directs host-mode ports to a sandbox. The ports of an adopted sandbox are added without any check. */
    public void publish(Collection<PortConfig> ports, Ipv4 address) {
        for (var port : ports) {
            var key = new PublishedPort(port.getProtocol(), port.getPublishedPort());
            if (!port.getHostIp().isEmpty()) {
                hostPortAddresses.put(key, port.getHostIp());
            }
            hostPorts.put(key, new HostTable.Target(address, port.getTargetPort()));
        }
        hairpins.follow(egress.gateway().address(), publishers());
    }

    /** Repairs the way from containers to the host-mode ports of this host. */
    public void repairHairpins() {
        hairpins.repair(egress.gateway().address(), publishers());
    }

    /** The containers that get translated packets from their own bridge: requests for their ports, or replies over their links. */
    private Set<Ipv4> publishers() {
        return Stream.concat(
                        hostPorts.values().stream().map(HostTable.Target::address),
                        linked.stream().map(HostTable.Link::from))
                .filter(egress.gateway()::contains)
                .collect(Collectors.toSet());
    }

    public void unpublish(Collection<PortConfig> ports) {
        for (var port : ports) {
            var key = new PublishedPort(port.getProtocol(), port.getPublishedPort());
            hostPorts.remove(key);
            hostPortAddresses.remove(key);
        }
        hairpins.follow(egress.gateway().address(), publishers());
    }

    public void apply() {
        if (!programmed) {
            return;
        }
        var open = new TreeMap<>(hostPorts);
        open.keySet().removeAll(reserved());
        var addressed = new HashMap<>(hostPortAddresses);
        addressed.putAll(meshAddresses);
        var untracked = tracking.needed() ? Optional.<Ipv4>empty() : Optional.of(underlay);
        var frame =
                new HostTable.Frame(links.egressLink(), egress.gateway(), links.ingressLink(), tunnelPort, untracked);
        var senders = new TreeSet<>(peers);
        senders.addAll(leasePeers);
        var state = new HostTable.State(frame, senders, mesh, open, addressed, closed, linked);
        boolean rewritten = table.apply(state);
        var network = Optional.ofNullable(ingress);
        var wanted = new Ipv6Ports.Wanted(
                state,
                bridges.gateways(),
                network.map(found -> found.tables().nodeAddress()),
                network.map(LocalNetwork::tasks).orElse(Set.of()),
                network.map(found -> ServicePlan.stopping(found.tables())).orElse(Set.of()));
        ipv6.apply(wanted);
        flows.follow(wanted, rewritten);
    }

    /** See {@link PortChoice#bind}. */
    public List<PortConfig> bind(List<PortConfig> wanted) {
        return new PortChoice(
                        host,
                        links,
                        reserved(),
                        hostPorts.keySet(),
                        mesh.entries().keySet())
                .bind(wanted);
    }

    @Override
    public void close() {
        firewalls.close();
        tracking.close();
        ipv6.close();
        forwarding.close();
        hairpins.close();
        bridges.close();
        table.close();
        links.close();
    }
}

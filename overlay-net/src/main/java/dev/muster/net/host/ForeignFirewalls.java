package dev.muster.net.host;

import static dev.muster.net.repair.PreflightFinding.Severity.WARNING;

import dev.muster.api.NodeNetwork;
import dev.muster.net.config.OverlayConfig;
import dev.muster.net.lb.ForeignChain;
import dev.muster.net.lb.Nftables;
import dev.muster.net.lb.NftablesException;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.link.RulesetGeneration;
import dev.muster.net.repair.PreflightFinding;
import dev.muster.net.tunnel.Tunnels;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Other firewalls of the host that drop the containers' packets. An accept rule in our tables cannot overrule them. If
 * the operator permits it, marked rules are added to them. Otherwise the log names them, with a remedy. The overlay
 * calls this class under its lock, except {@link #admit}, {@link #describe} and {@link #closed}.
 */
public final class ForeignFirewalls implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ForeignFirewalls.class.getName());

    private final OverlayConfig config;
    private final NetworkNamespace host;
    private final RulesetGeneration rules;
    private volatile List<PreflightFinding> known;
    private List<Integer> tunnelPorts = List.of();
    private List<String> links;
    private volatile List<String> opened = List.of();
    private volatile List<String> droppingForwarded = List.of();

    /** Empty until the proxy has named them: the rules of an earlier daemon stay that long. */
    private volatile Optional<List<Integer>> proxyPorts = Optional.empty();

    private Optional<List<Integer>> checkedProxyPorts = Optional.empty();

    private ForeignFirewalls(OverlayConfig config, NetworkNamespace host, RulesetGeneration rules) {
        this.config = config;
        this.host = host;
        this.rules = rules;
        this.links = links(config, List.of());
        this.known = dropping(config, host);
    }

    /** Records the existing firewalls without logging them, because the preflight check has already named them. */
    static ForeignFirewalls open(OverlayConfig config, NetworkNamespace host) {
        return new ForeignFirewalls(config, host, host.call(RulesetGeneration::open));
    }

    /**
     * Opens or logs the firewalls that have appeared or changed since the last check.
     *
     * @param bridges the names of the bridge networks' links
     */
    void check(List<Integer> udpPorts, List<String> bridges) {
        var all = links(config, bridges);
        if (!rules.changed()
                && udpPorts.equals(tunnelPorts)
                && all.equals(links)
                && proxyPorts.equals(checkedProxyPorts)) {
            return;
        }
        rules.markSeen();
        tunnelPorts = udpPorts;
        links = all;
        checkedProxyPorts = proxyPorts;
        var findings = new ArrayList<PreflightFinding>();
        var open = new ArrayList<String>();
        var dropping = new ArrayList<String>();
        for (var chain : host.call(ForeignChain::list)) {
            boolean opens = chain.drops() && mayOpen(config);
            if (accept(config, host, chain, opens ? matches(chain) : List.of()) && opens) {
                open.add(chain.name());
            } else if (blocks(links, chain)) {
                findings.add(finding(config, links, chain));
                if (chain.forwards()) {
                    dropping.add(chain.name());
                }
            }
        }
        findings.stream()
                .filter(finding -> !known.contains(finding))
                .forEach(finding ->
                        LOG.log(System.Logger.Level.WARNING, "{0} {1}", finding.problem(), finding.remedy()));
        known = List.copyOf(findings);
        opened = List.copyOf(open);
        droppingForwarded = List.copyOf(dropping);
    }

    void admit(List<Integer> tcpPorts) {
        proxyPorts = Optional.of(tcpPorts);
    }

    /** Adds the chains that have our rules, and those that drop the packets of containers. */
    NodeNetwork.Builder describe(NodeNetwork.Builder network) {
        return network.addAllOpenedFirewalls(opened).addAllClosedFirewalls(droppingForwarded);
    }

    /** The chains that dropped our packets at the last check. */
    List<PreflightFinding> closed() {
        return known;
    }

    /** Takes our rules out of all chains. */
    static void remove(OverlayConfig config, NetworkNamespace host) {
        host.call(ForeignChain::list).forEach(chain -> accept(config, host, chain, List.of()));
    }

    /** Our own table decides what may pass our links. Each match is one that iptables can read too. */
    private List<String> matches(ForeignChain chain) {
        var ingress = "\"" + config.prefix() + "-ingress\"";
        if (chain.forwards()) {
            return forwarded(links);
        }
        var proxy = checkedProxyPorts
                .map(ports -> ports.stream().map(port -> "tcp dport " + port))
                .orElseGet(() -> chain.marked(config.tableName()).filter(match -> match.startsWith("tcp ")));
        return chain.name().startsWith("ip6 ") || config.underlayAddress().equals(OverlayConfig.ALONE)
                ? proxy.toList()
                : Stream.concat(
                                Stream.concat(proxy, Stream.of("iifname " + ingress, ForeignChain.VRRP)),
                                tunnelPorts.stream().map(port -> "udp dport " + port))
                        .toList();
    }

    private static List<String> links(OverlayConfig config, List<String> bridges) {
        return Stream.concat(Stream.of(config.prefix() + "-egress", config.prefix() + "-ingress"), bridges.stream())
                .toList();
    }

    private static List<String> forwarded(List<String> links) {
        return links.stream()
                .map(link -> "\"" + link + "\"")
                .flatMap(link -> Stream.of("iifname " + link, "oifname " + link))
                .toList();
    }

    /** A chain that drops forwarded packets does no harm once the operator has added the rules for our links. */
    private static boolean blocks(List<String> links, ForeignChain chain) {
        return chain.drops() && !(chain.forwards() && forwarded(links).stream().allMatch(chain::acceptsUnmarked));
    }

    private static boolean accept(
            OverlayConfig config, NetworkNamespace host, ForeignChain chain, List<String> matches) {
        var commands = chain.accepting(matches, config.tableName());
        try {
            if (!commands.isEmpty()) {
                Nftables.runIn(host, commands);
            }
            return true;
        } catch (NftablesException e) {
            // The caller reports a chain that stays closed, once.
            LOG.log(System.Logger.Level.DEBUG, "the chain {0} cannot be changed: {1}", chain.name(), e.getMessage());
            return false;
        }
    }

    private static boolean mayOpen(OverlayConfig config) {
        return config.permissions().contains(OverlayConfig.Permission.OPEN_FIREWALL);
    }

    /** The chains that drop packets from containers or other hosts, and that will not be opened. */
    public static List<PreflightFinding> dropping(OverlayConfig config, NetworkNamespace host) {
        if (Nftables.unavailable().isPresent() || mayOpen(config)) {
            return List.of();
        }
        var links = links(config, List.of());
        return host.call(ForeignChain::list).stream()
                .filter(chain -> blocks(links, chain))
                .map(chain -> finding(config, links, chain))
                .toList();
    }

    private static PreflightFinding finding(OverlayConfig config, List<String> links, ForeignChain chain) {
        var remedy = chain.isFirewalld() ? firewalldRemedy(config, links) : manualRemedy(config, links, chain);
        return new PreflightFinding(
                WARNING,
                "firewall",
                "The chain " + chain.name() + " drops "
                        + (chain.forwards() ? "forwarded packets" : "packets for this host")
                        + " by default.",
                remedy + (mayOpen(config) ? "" : " Or start musterd with --open-firewall."));
    }

    /** One rule for each link: iptables reads a rule with a set of links as "accept everything", and saves it so. */
    private static String manualRemedy(OverlayConfig config, List<String> links, ForeignChain chain) {
        return chain.forwards()
                ? "To allow traffic on Muster's interfaces, run: for link in "
                        + String.join(" ", links).replace("*", "\\*")
                        + "; do for way in iifname oifname; do nft insert rule " + chain.name()
                        + " $way $link accept; done; done."
                : "Allow UDP port " + config.vxlanPort() + " from the other hosts, and "
                        + Tunnels.ports(config.vxlanPort())
                        + " for encrypted networks. Routes need TCP ports 80 and 443, and floating addresses IP protocol 112.";
    }

    /** From version 2.2 on, firewalld lets no other program change its chains. */
    private static String firewalldRemedy(OverlayConfig config, List<String> links) {
        var ports = Stream.concat(Stream.of(config.vxlanPort()), Tunnels.ports(config.vxlanPort()).stream())
                .map(port -> " --add-port=" + port + "/udp")
                .collect(Collectors.joining());
        return """
            To allow Muster's interfaces and tunnels in firewalld, run: firewall-cmd --permanent --zone=trusted \
            --add-interface=%1$s; firewall-cmd --permanent%2$s; \
            firewall-cmd --reload.""".formatted(String.join(" --add-interface=", links).replace('*', '+'), ports);
    }

    @Override
    public void close() {
        rules.close();
    }
}

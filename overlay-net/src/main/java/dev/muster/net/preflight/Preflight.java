package dev.muster.net.preflight;

import static dev.muster.net.repair.PreflightFinding.Severity.FATAL;
import static dev.muster.net.repair.PreflightFinding.Severity.WARNING;

import dev.muster.api.PortProtocol;
import dev.muster.api.network.DualStack;
import dev.muster.host.Distribution;
import dev.muster.host.SearchPath;
import dev.muster.net.config.OverlayConfig;
import dev.muster.net.dns.HostResolvers;
import dev.muster.net.host.EgressSubnet;
import dev.muster.net.host.ForeignFirewalls;
import dev.muster.net.host.PortChoice;
import dev.muster.net.host.TunnelTracking;
import dev.muster.net.lb.Nftables;
import dev.muster.net.lb.NftablesProbe;
import dev.muster.net.link.HostLinks;
import dev.muster.net.link.KernelException;
import dev.muster.net.link.LeaseNamespace;
import dev.muster.net.link.LinkKind;
import dev.muster.net.link.NamespacePins;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.link.Sysctl;
import dev.muster.net.overlay.LocalNetwork;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.repair.PreflightFinding;
import java.net.Inet4Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Checks that the host has what the overlay needs. It tries to load modules before it reports a
 * problem.
 */
public final class Preflight {
    private static final String BRIDGE_SETTINGS = "bridge/bridge-nf-call-iptables";

    private final OverlayConfig config;
    private final List<PreflightFinding> findings = new ArrayList<>();

    private Preflight(OverlayConfig config) {
        this.config = config;
    }

    public static List<PreflightFinding> of(OverlayConfig config) {
        var preflight = new Preflight(config);
        preflight.check();
        return List.copyOf(preflight.findings);
    }

    private void check() {
        try {
            NetworkNamespace.scratch(() -> true);
        } catch (KernelException e) {
            fatal(
                    "privileges",
                    "Network namespaces cannot be created: " + e.getMessage() + ".",
                    "Run musterd as root, with CAP_SYS_ADMIN and CAP_NET_ADMIN.");
            return;
        }
        links();
        translation();
        try (var host = config.openHost()) {
            forwarding(host);
            addresses(host);
            port(host);
            firewall(host);
        }
        resolvers();
    }

    private void resolvers() {
        boolean ipv6 = !Boolean.getBoolean("java.net.preferIPv4Stack");
        if (new HostResolvers(config.resolvConf())
                .servers().stream().noneMatch(server -> ipv6 || server instanceof Inet4Address)) {
            warning(
                    "dns",
                    config.resolvConf() + " lists no name server" + (ipv6 ? "" : " with an IPv4 address")
                            + ": containers will not resolve external names.",
                    "Add a nameserver line to it; it is read again when it changes.");
        }
    }

    private void links() {
        for (var kind : LinkKind.values()) {
            if (!available(kind.module(), () -> NetworkNamespace.scratch(kind::supported))) {
                fatal(
                        kind.module(),
                        "The kernel does not support " + kind.module() + " interfaces.",
                        Distribution.ofHost().missingModule(kind.module()));
            }
        }
        if (!available(
                "br_netfilter",
                () -> NetworkNamespace.scratch(
                        () -> Sysctl.read(BRIDGE_SETTINGS).isPresent()))) {
            fatal(
                    "br_netfilter",
                    "Bridged packets do not pass through nftables: virtual IPs cannot work.",
                    Distribution.ofHost().missingModule("br_netfilter"));
        }
    }

    private void translation() {
        var missing = Nftables.unavailable();
        if (missing.isPresent()) {
            fatal(
                    "nftables",
                    "libnftables cannot be loaded: " + missing.get() + ".",
                    "Install it: " + Distribution.ofHost().install("nftables") + ".");
            return;
        }
        if (SearchPath.ofProcess().find("nft").isEmpty()) {
            findings.add(new PreflightFinding(
                    WARNING,
                    "nft",
                    "The program nft is missing. The daemon needs it while it has more than 1,024 open files.",
                    "Install it: " + Distribution.ofHost().install("nftables") + "."));
        }
        probe(Preflight::tables).ifPresent(findings::add);
    }

    /** Runs a check with the nftables of a temporary namespace. */
    public static Optional<PreflightFinding> probe(Function<Consumer<String>, Optional<PreflightFinding>> check) {
        return NetworkNamespace.scratch(() -> {
            try (var nftables = Nftables.open()) {
                return check.apply(nftables::run);
            }
        });
    }

    /** Says which of the overlay's tables the kernel refuses; empty if it takes all. */
    static Optional<PreflightFinding> tables(Consumer<String> nftables) {
        return NftablesProbe.problem(nftables)
                .map(problem -> new PreflightFinding(
                        FATAL,
                        "nftables",
                        "The kernel rejects the overlay's nftables rules: " + problem,
                        "Boot kernel 5.16 or later with nftables, NAT, fib, numgen, masquerade, reject,"
                                + " conntrack timeouts and zones (Debian 12's has them)."))
                .or(() -> mesh(nftables));
    }

    /** Says that tasks with ports in the routing mesh cannot run on this kernel; empty if they can. */
    public static Optional<PreflightFinding> mesh(Consumer<String> nftables) {
        return NftablesProbe.meshProblem(nftables)
                .map(problem -> new PreflightFinding(
                        WARNING,
                        "mesh",
                        "Tasks that publish ports in the routing mesh cannot run on this kernel: "
                                + problem.lines().findFirst().orElse("") + ".",
                        "Publish with mode=host, or boot a kernel with netfilter's egress hook: 5.16 or later (on Ubuntu"
                                + " 22.04: apt install linux-generic-hwe-22.04)."));
    }

    private void forwarding(NetworkNamespace host) {
        if (!host.call(() -> Sysctl.canBe("ipv4/ip_forward", 1))) {
            fatal(
                    "ip_forward",
                    "IPv4 forwarding is disabled and cannot be enabled.",
                    "Set net.ipv4.ip_forward=1 (sysctl -w, and in /etc/sysctl.d).");
        }
    }

    private void addresses(NetworkNamespace host) {
        try (var links = HostLinks.open(host, config.prefix())) {
            var mtu = links.mtuOf(Ipv4.parse(config.underlayAddress()));
            if (mtu.isEmpty()) {
                fatal(
                        "address",
                        "No interface of this host has the data path address " + config.underlayAddress() + ".",
                        "Choose an address of this host (--data-path-addr).");
            } else if (mtu.get() < DualStack.SMALLEST_MTU) {
                warning(
                        "mtu",
                        "The data path's MTU is only " + mtu.get() + ": IPv6 does not work in this host's containers.",
                        "Raise it to at least " + DualStack.SMALLEST_MTU + ".");
            }
            EgressSubnet.check(config, links).ifPresent(findings::add);
        }
    }

    /** A host in no cluster does not need the port, and its cluster may have another one. */
    private void port(NetworkNamespace host) {
        if (portIsTaken(host)) {
            findings.add(new PreflightFinding(
                    config.underlayAddress().equals(OverlayConfig.ALONE) ? WARNING : FATAL,
                    "vxlan-port",
                    "UDP port " + config.vxlanPort() + " is in use on this host: a cluster with this data path port"
                            + " cannot have networks here.",
                    "Stop what uses it (Docker's swarm?), or create the cluster with another --data-path-port."));
        }
    }

    /** Only the check of the data path port. Throws if it fails. */
    public static void requireFreePort(OverlayConfig config) {
        var preflight = new Preflight(config);
        try (var host = config.openHost()) {
            preflight.port(host);
        }
        preflight.findings.forEach(PreflightFinding::throwIfFatal);
    }

    /** If this host already has overlay networks or leases, their own devices use the port. */
    private boolean portIsTaken(NetworkNamespace host) {
        var pins = new NamespacePins(config.pins());
        return LocalNetwork.pinned(pins).isEmpty()
                && !LeaseNamespace.exists(pins)
                && host.call(() -> PortChoice.free(PortProtocol.PROTOCOL_UDP, config.vxlanPort()))
                        .isEmpty();
    }

    private void firewall(NetworkNamespace host) {
        findings.addAll(ForeignFirewalls.dropping(config, host));
        if (host.call(TunnelTracking::legacyTables).contains("filter")) {
            warning(
                    "iptables-legacy",
                    "iptables-legacy has a filter table, whose rules are not visible here.",
                    "Make sure that its FORWARD chain accepts traffic from and to " + config.prefix() + "-egress and "
                            + config.prefix() + "-ingress.");
        }
    }

    private static boolean available(String module, BooleanSupplier test) {
        return test.getAsBoolean() || (KernelModule.load(module) && test.getAsBoolean());
    }

    private void fatal(String check, String problem, String remedy) {
        findings.add(new PreflightFinding(FATAL, check, problem, remedy));
    }

    private void warning(String check, String problem, String remedy) {
        findings.add(new PreflightFinding(WARNING, check, problem, remedy));
    }
}

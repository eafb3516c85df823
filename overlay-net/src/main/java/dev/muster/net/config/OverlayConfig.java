package dev.muster.net.config;

import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.link.OverlayBridge;
import dev.muster.net.plan.Ipv4;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The configuration of one node's overlay.
 *
 * @param runDir a directory that survives a restart of the daemon but not a reboot (below {@code /run}); it holds the
 *     pins of network namespaces, and one small file per sandbox; created 0700
 * @param prefix starts the name of every link in the host's namespace ({@code mu-egress}) and ends the name of every
 *     nftables table ({@code muster-mu}): two nodes in one network namespace need different ones
 * @param underlayAddress this node's IPv4 address that VXLAN peers send to
 * @param vxlanPort the cluster's data path port, UDP
 * @param egressSubnet the node-local subnet through which containers reach the outside; must not contain a network of
 *     the host
 * @param resolvConf the host's resolver configuration, read again when it changes; names that no network knows go to
 *     its servers
 * @param hostNetns the host's network namespace; absent: the one of this process
 */
public record OverlayConfig(
        Path runDir,
        String prefix,
        String underlayAddress,
        int vxlanPort,
        String egressSubnet,
        Path resolvConf,
        Optional<Path> hostNetns,
        Set<Permission> permissions) {

    /** The changes that the operator lets the overlay make on the host, besides its own links and tables. */
    public enum Permission {
        /** Keep marked rules in other firewalls. */
        OPEN_FIREWALL,
        /** Leave forwarding between the host's other networks open after switching it on. */
        ROUTING,
        /** Publish ports on its IPv6 addresses too, which switches IPv6 forwarding on. */
        IPV6_PORTS,
        /** Load BPF programs, by which busy connections skip the bridges. */
        SHORTCUTS
    }

    /** Link names have at most 15 characters; ours append up to 11. */
    private static final Pattern PREFIX = Pattern.compile("[a-z][a-z0-9]{0,3}");

    public static final String DEFAULT_EGRESS_SUBNET = "172.18.0.0/16";
    public static final int DEFAULT_VXLAN_PORT = 4789;

    /** The underlay address of a node that is in no cluster. */
    public static final String ALONE = "127.0.0.1";

    /**
     * The data path port of such a node. The port is closed to other hosts, so it is one that IANA does not assign:
     * another program may be using 4789.
     */
    public static final int UNUSED_VXLAN_PORT = 49151;

    public OverlayConfig {
        permissions = Set.copyOf(permissions);
        Objects.requireNonNull(resolvConf, "resolvConf");
        Objects.requireNonNull(hostNetns, "hostNetns");
        if (!runDir.isAbsolute()) {
            throw new IllegalArgumentException("the run directory must be absolute: " + runDir);
        }
        if (!PREFIX.matcher(prefix).matches()) {
            throw new IllegalArgumentException(
                    "prefix \"" + prefix + "\" must be 1 to 4 lower-case letters and digits, starting with a letter");
        }
        if (vxlanPort < 1024 || vxlanPort > 49151) {
            throw new IllegalArgumentException("data path port " + vxlanPort + " must be within 1024-49151");
        }
    }

    public OverlayConfig withEgressSubnet(String subnet) {
        return new OverlayConfig(
                runDir, prefix, underlayAddress, vxlanPort, subnet, resolvConf, hostNetns, permissions);
    }

    /** The name of the host's main table, and the start of the names of its other tables. */
    public String tableName() {
        return "muster-" + prefix;
    }

    public NetworkNamespace openHost() {
        return hostNetns.map(NetworkNamespace::open).orElseGet(NetworkNamespace::ofThisProcess);
    }

    public OverlayBridge.Underlay underlay() {
        return new OverlayBridge.Underlay(Ipv4.parse(underlayAddress), vxlanPort);
    }

    /** Where network namespaces are pinned. */
    public Path pins() {
        return runDir.resolve("netns");
    }
}

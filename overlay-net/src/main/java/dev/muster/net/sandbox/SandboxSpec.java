package dev.muster.net.sandbox;

import dev.muster.api.LocalAttachments;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.PortConfig;
import dev.muster.net.bridge.BridgeEndpoint;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The network that a container wants.
 *
 * @param id the task's id (or a container's); it is the sandbox's permanent name
 * @param attachments in order: the first becomes eth0, but the ingress network follows all others; each network must be in the programmed tables
 * @param hostPorts ports published on this node alone; published port 0: the node chooses
 * @param dnsServers asked instead of the host's for names that no network knows
 * @param dnsSearch empty: the host's search list
 * @param dnsOptions the options of resolv.conf; {@code attempts:5} and {@code ndots:0} are the defaults for those two
 * @param egress whether it reaches the outside even without a network that is not internal (a container on no network)
 * @param local its bridge and macvlan networks, whose links follow those of the attachments
 */
public record SandboxSpec(
        String id,
        String hostname,
        List<NetworkAttachment> attachments,
        List<PortConfig> hostPorts,
        List<String> dnsServers,
        List<String> dnsSearch,
        List<String> dnsOptions,
        boolean egress,
        LocalAttachments local) {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,127}");

    public SandboxSpec {
        Objects.requireNonNull(hostname, "hostname");
        attachments = List.copyOf(attachments);
        hostPorts = List.copyOf(hostPorts);
        dnsServers = List.copyOf(dnsServers);
        dnsSearch = List.copyOf(dnsSearch);
        dnsOptions = List.copyOf(dnsOptions);
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException("sandbox id \"" + id + "\" must match " + ID);
        }
    }

    /** A sandbox without bridge and macvlan networks. */
    public SandboxSpec(
            String id,
            String hostname,
            List<NetworkAttachment> attachments,
            List<PortConfig> hostPorts,
            List<String> dnsServers,
            List<String> dnsSearch,
            List<String> dnsOptions,
            boolean egress) {
        this(
                id,
                hostname,
                attachments,
                hostPorts,
                dnsServers,
                dnsSearch,
                dnsOptions,
                egress,
                LocalAttachments.getDefaultInstance());
    }

    public SandboxSpec with(LocalAttachments other) {
        return new SandboxSpec(id, hostname, attachments, hostPorts, dnsServers, dnsSearch, dnsOptions, egress, other);
    }

    boolean mapsUsers() {
        return !local.getUserNamespace().isEmpty();
    }

    List<BridgeEndpoint> bridges() {
        return local.getNetworksList().stream().map(BridgeEndpoint::new).toList();
    }

    /** The ids of all its networks, in order. */
    List<String> networkIds() {
        return Stream.concat(
                        attachments.stream().map(NetworkAttachment::getNetworkId),
                        bridges().stream().map(endpoint -> endpoint.network().id()))
                .toList();
    }

    boolean hasLinksAndNamesOf(SandboxSpec other) {
        return networkIds().equals(other.networkIds())
                && egress == other.egress
                && local.getNamesList().equals(other.local.getNamesList())
                && local.getLinksMap().equals(other.local.getLinksMap());
    }

    /** The best of its local networks that lead to the outside: by priority, then a bridge, then the first. */
    Optional<BridgeEndpoint> bestGateway() {
        return bridges().stream()
                .filter(endpoint -> !endpoint.network().internal())
                .min(Comparator.comparingLong(BridgeEndpoint::priority)
                        .reversed()
                        .thenComparing(endpoint -> endpoint.network().isMacvlan()));
    }
}

package dev.muster.net.tunnel;

import com.google.protobuf.ByteString;
import dev.muster.api.NetworkPeer;
import dev.muster.api.NodeNetwork;
import dev.muster.api.network.NetworkMtu;
import dev.muster.net.link.NamespacePins;
import dev.muster.net.link.NetlinkSocket;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.link.OverlayBridge;
import dev.muster.net.link.TunnelLinks;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.NetworkTables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * This node's WireGuard links to the nodes with which it shares an encrypted network. They exist only while there is such a network,
 * and outlive the daemon. The overlay calls it under its lock, except {@link #describe}.
 */
public final class Tunnels implements AutoCloseable {

    /** The two ports after VXLAN's own belong to VXLAN-GPE and RoCE, which network cards treat specially. */
    private static final int PORT_DISTANCE = 3;

    private final HostEnd hostEnd;
    private final NamespacePins pins;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final List<LinkKey> keys = new ArrayList<>();
    private final List<String> names = new ArrayList<>();

    /** The settings in force, by link. */
    private final Map<String, String> configured = new HashMap<>();

    private List<NetworkPeer> peers = List.of();
    private @Nullable TunnelLinks links;
    private volatile NodeNetwork description = NodeNetwork.getDefaultInstance();

    /**
     * The host's end of the tunnels.
     *
     * @param socket a socket in the host's namespace
     * @param mtu the MTU of the data path
     */
    public record HostEnd(
            Path runDir,
            String prefix,
            NetworkNamespace host,
            NetlinkSocket socket,
            OverlayBridge.Underlay underlay,
            IntSupplier mtu) {}

    /** @param random for keys: must not be guessable */
    public Tunnels(HostEnd hostEnd, NamespacePins pins, InstantSource clock, RandomGenerator random) {
        this.hostEnd = hostEnd;
        this.pins = pins;
        this.clock = clock;
        this.random = random;
    }

    /** Reads or makes the keys: other nodes need them as soon as there is an encrypted network. */
    public void start() {
        for (int link = 0; link < ActiveLink.LINKS; link++) {
            keys.add(LinkKey.open(keyFile(hostEnd.runDir, link), ActiveLink.at(clock.instant()), random));
            names.add(hostEnd.prefix + "w" + link + hostEnd.underlay.address().hex());
        }
        announce();
    }

    private static Path keyFile(Path runDir, int link) {
        return runDir.resolve("tunnel-key-" + link);
    }

    /** The UDP ports of the links. */
    public static List<Integer> ports(int vxlanPort) {
        return List.of(vxlanPort + PORT_DISTANCE, vxlanPort + PORT_DISTANCE + 1);
    }

    /** Removes links and keys. */
    public static void destroy(Path runDir, NamespacePins pins) {
        TunnelLinks.remove(pins);
        try {
            for (int link = 0; link < ActiveLink.LINKS; link++) {
                Files.deleteIfExists(keyFile(runDir, link));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete the keys in " + runDir, e);
        }
    }

    /** A socket in the namespace where encrypted networks have their VXLAN sockets. Makes the links if they are not there. */
    public NetlinkSocket socket() {
        var open = links == null ? TunnelLinks.open(pins) : links;
        links = open;
        if (configured.size() < ActiveLink.LINKS) {
            repair();
        }
        return open.socket();
    }

    /** Connects the links to the nodes of these encrypted networks, and to no others. */
    public void connect(List<NetworkTables> networks) {
        var now = networks.stream()
                .flatMap(network -> network.peers().values().stream())
                .toList();
        if (!now.equals(peers)) {
            peers = now;
            repair();
        }
    }

    /** Removes the links, when no encrypted network is left on this node. */
    public void remove() {
        close();
        TunnelLinks.remove(pins);
        configured.clear();
        announce();
    }

    /** Makes missing links, follows the periods, and puts keys and peers into force. True if a link was missing. */
    public boolean repair() {
        var open = links;
        if (open == null) {
            return false;
        }
        var period = ActiveLink.at(clock.instant());
        if (period.mayRenewKey()) {
            keys.get(period.idle()).renew(period, random);
        }
        var missing = open.keepOnly(names);
        missing.forEach(configured::remove);
        for (int link = 0; link < ActiveLink.LINKS; link++) {
            var name = names.get(link);
            var settings = settings(link);
            if (missing.contains(name)) {
                create(open, name, settings);
            } else if (!settings.equals(configured.get(name))) {
                WireGuard.configure(open.namespace(), name, settings);
            }
            configured.put(name, settings);
        }
        open.resizeAll(mtu());
        open.sendThrough(names.get(period.sending()), hostEnd.underlay.address());
        announce();
        return !missing.isEmpty();
    }

    private int mtu() {
        return hostEnd.mtu.getAsInt() - NetworkMtu.WIREGUARD_OVERHEAD;
    }

    private void create(TunnelLinks target, String name, String settings) {
        if (!TunnelLinks.createInKernel(hostEnd.socket, name)) {
            WireGuard.startProcess(hostEnd.host, name);
            // The process sets an MTU of its own while it starts. It has done so when it accepts settings.
            WireGuard.configure(hostEnd.host, name, settings);
        }
        TunnelLinks.resize(hostEnd.socket, name, mtu());
        // This must precede the move: wireguard-go looks for its link on the host to learn the new MTU.
        WireGuard.configure(hostEnd.host, name, settings);
        target.take(hostEnd.socket, name);
    }

    private String settings(int link) {
        var others = new TreeMap<Ipv4, ByteString>();
        for (var peer : peers) {
            var host = Ipv4.parse(peer.getUnderlayAddress());
            for (var key : peer.getTunnelKeysList()) {
                if (key.getLink() != link || key.getPublicKey().size() != LinkKey.BYTES) {
                    continue;
                }
                if (host.equals(hostEnd.underlay.address())) {
                    keys.get(link).distributed(key.getPublicKey());
                } else if (!peer.getDown() || !others.containsKey(host)) {
                    others.put(host, key.getPublicKey());
                }
            }
        }
        return WireGuard.settings(
                keys.get(link).secret(), ports(hostEnd.underlay.port()).get(link), others);
    }

    private void announce() {
        var builder = NodeNetwork.newBuilder();
        for (int link = 0; link < ActiveLink.LINKS; link++) {
            builder.addTunnelKeysBuilder()
                    .setLink(link)
                    .setPublicKey(keys.get(link).announced());
        }
        if (links != null) {
            builder.setEncryption(
                    links.areInKernel() ? "WireGuard" : "wireguard-go (slow: the kernel has no WireGuard)");
        }
        description = builder.build();
    }

    /** The public keys, and the program that encrypts. */
    public NodeNetwork describe() {
        return description;
    }

    /** The links stay. */
    @Override
    public void close() {
        if (links != null) {
            links.close();
            links = null;
        }
    }
}

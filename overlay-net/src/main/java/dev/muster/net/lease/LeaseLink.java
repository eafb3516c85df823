package dev.muster.net.lease;

import dev.muster.api.network.NetworkFeatures;
import dev.muster.net.host.HostSide;
import dev.muster.net.link.LeaseNamespace;
import dev.muster.net.link.NamespacePins;
import dev.muster.net.link.OverlayBridge;
import dev.muster.net.plan.LeaseTables;
import dev.muster.net.plan.NetworkTables;
import dev.muster.net.repair.OverlayException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the namespace of leases equal to the node's {@link LeaseTables}. What an earlier daemon left stays untouched
 * until the first tables. The overlay calls this class under its lock.
 */
public final class LeaseLink implements AutoCloseable {
    private final NamespacePins pins;
    private final HostSide host;
    private final OverlayBridge.Underlay underlay;
    private Optional<LeaseTables> wanted = Optional.empty();
    private @Nullable LeaseNamespace namespace;
    private boolean closed;

    /** The name of a network that had the VXLAN identifier before it was reserved. It keeps it. */
    private Optional<String> rival = Optional.empty();

    public LeaseLink(NamespacePins pins, HostSide host, OverlayBridge.Underlay underlay) {
        this.pins = pins;
        this.host = host;
        this.underlay = underlay;
    }

    /** See {@code SandboxNetwork#programLeases}. */
    public Optional<Path> program(LeaseTables tables) {
        if (closed) {
            throw OverlayException.temporary("the node's networks are being closed");
        }
        wanted = Optional.of(tables);
        if (!tables.takesPart()) {
            release();
            LeaseNamespace.remove(pins);
            host.leasePeers(Set.of());
            return Optional.empty();
        }
        enforce(tables);
        return Optional.of(pins.path(LeaseNamespace.PIN));
    }

    /** Call it before these networks are set up: a host has only one device for each VXLAN identifier. */
    public void yieldTo(Collection<NetworkTables> networks) {
        rival = networks.stream()
                .filter(tables -> !tables.encrypted() && tables.network().getVni() == NetworkFeatures.LEASE_VNI)
                .map(NetworkTables::name)
                .findFirst();
        if (rival.isPresent() && namespace != null) {
            namespace.disconnect();
        }
    }

    /** Returns whether anything was wrong. */
    public boolean repair() {
        var tables = wanted.filter(LeaseTables::takesPart);
        if (tables.isEmpty()) {
            return false;
        }
        boolean any = enforce(tables.get());
        if (rival.isPresent()) {
            throw OverlayException.fatal("network " + rival.get() + " has their VXLAN identifier, "
                    + NetworkFeatures.LEASE_VNI + ", so they do not work on this node. Create that network again"
                    + " with another identifier");
        }
        return any;
    }

    private boolean enforce(LeaseTables tables) {
        if (namespace == null) {
            namespace = LeaseNamespace.open(pins);
        }
        boolean any = namespace.grant(tables.granted());
        if (rival.isPresent()) {
            namespace.disconnect();
        } else {
            any |= namespace.connect(host.links().socket(), NetworkFeatures.LEASE_VNI, underlay);
            any |= namespace.reach(tables.neighbours());
        }
        host.leasePeers(tables.hosts());
        return any;
    }

    private void release() {
        if (namespace != null) {
            namespace.close();
            namespace = null;
        }
    }

    /** Everything stays in the kernel. */
    @Override
    public void close() {
        closed = true;
        release();
    }
}

package dev.muster.net.host;

import dev.muster.api.network.Subnet;
import dev.muster.net.config.OverlayConfig;
import dev.muster.net.link.HostLinks;
import dev.muster.net.link.KernelException;
import dev.muster.net.link.NamespacePins;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.repair.PreflightFinding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Chooses the subnet of the egress bridge where the operator has named none, and checks it. */
public final class EgressSubnet {
    private static final System.Logger LOG = System.getLogger(EgressSubnet.class.getName());

    private EgressSubnet() {}

    /**
     * The subnet that is in use; else the one that was chosen before, unless another program has taken it; else a free
     * one.
     *
     * @param config its own subnet is the result if none is free, and the preflight check then names the conflict
     * @param file the file that keeps the choice across reboots
     */
    public static String choose(OverlayConfig config, Path file) {
        var remembered = read(file);
        try (var host = config.openHost();
                var links = HostLinks.open(host, config.prefix())) {
            var routes = links.routes();
            var chosen = links.egressSubnet();
            if (chosen.isEmpty()) {
                boolean stillUsable =
                        remembered.isPresent() && (hasNamespaces(config) || routes.allows(remembered.get()));
                chosen = stillUsable ? remembered : routes.choose();
            }
            if (chosen.isPresent() && !chosen.equals(remembered)) {
                write(file, chosen.get());
            }
            return chosen.map(Subnet::toString).orElse(config.egressSubnet());
        } catch (KernelException e) {
            // Without privileges. The preflight check says so.
            return config.egressSubnet();
        }
    }

    /** A conflict is fatal only before containers use the subnet: a route that comes later must not stop a node. */
    public static Optional<PreflightFinding> check(OverlayConfig config, HostLinks links) {
        var subnet = InterfaceAddress.parse(config.egressSubnet()).subnet();
        var routes = links.routes();
        boolean inUse = links.egressSubnet().map(subnet::equals).orElseGet(() -> hasNamespaces(config));
        var conflict = routes.conflict(subnet);
        return conflict.or(() -> routes.overlap(subnet))
                .map(route -> new PreflightFinding(
                        conflict.isPresent() && !inUse
                                ? PreflightFinding.Severity.FATAL
                                : PreflightFinding.Severity.WARNING,
                        "egress",
                        "The egress subnet " + subnet + " overlaps this host's route to " + route + ".",
                        (inUse ? "Drain the node, then choose" : "Choose") + " another one for it (--egress-subnet)."));
    }

    private static boolean hasNamespaces(OverlayConfig config) {
        return !new NamespacePins(config.pins()).names().isEmpty();
    }

    private static Optional<Subnet> read(Path file) {
        try {
            return Subnet.parse(Files.readString(file).strip());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static void write(Path file, Subnet subnet) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, subnet + "\n");
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "the egress subnet {0} may change at a reboot: {1}",
                    subnet,
                    e.toString());
        }
    }
}

package dev.muster.net;

import static dev.muster.net.repair.KernelErrors.translated;

import dev.muster.net.config.OverlayConfig;
import dev.muster.net.host.HostSide;
import dev.muster.net.link.LeaseNamespace;
import dev.muster.net.link.NamespacePins;
import dev.muster.net.overlay.LocalNetwork;
import dev.muster.net.sandbox.SandboxRecords;
import dev.muster.net.tunnel.Tunnels;

/** Removes everything that overlays have created. No overlay may be open. */
final class Removal {
    private Removal() {}

    /** Removes everything of any overlay with this configuration. Throws {@code OverlayException}. */
    static void all(OverlayConfig config) {
        translated(() -> {
            try (var host = config.openHost()) {
                HostSide.remove(config, host);
            }
            var pins = new NamespacePins(config.pins());
            LocalNetwork.pinned(pins).forEach(id -> LocalNetwork.remove(pins, id));
            LeaseNamespace.remove(pins);
            Tunnels.destroy(config.runDir(), pins);
            pins.destroy();
            new SandboxRecords(config.runDir()).destroy();
            return true;
        });
    }
}

package dev.muster.net.host;

import dev.muster.net.config.OverlayConfig;
import dev.muster.net.link.HostLinks;
import dev.muster.net.plan.Ipv4;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Warns of VMware's network card, which often loses VXLAN packets whose checksum it computes (moby 41775). */
public final class OffloadWarning {
    private static final System.Logger LOG = System.getLogger(OffloadWarning.class.getName());

    private OffloadWarning() {}

    static void log(OverlayConfig config, HostLinks links) {
        links.nameOf(Ipv4.parse(config.underlayAddress()))
                .flatMap(link -> of(Path.of("/sys/class/net"), link))
                .ifPresent(text -> LOG.log(System.Logger.Level.WARNING, "{0}", text));
    }

    public static Optional<String> of(Path devices, String link) {
        try {
            return Files.readSymbolicLink(devices.resolve(link).resolve("device/driver"))
                            .endsWith("vmxnet3")
                    ? Optional.of(
                            link + " is a vmxnet3 card. If connections between containers on different hosts hang,"
                                    + " run on each host: ethtool -K " + link + " tx-checksum-ip-generic off")
                    : Optional.empty();
        } catch (IOException e) {
            // A virtual link has no driver.
            return Optional.empty();
        }
    }
}

package dev.muster.net.host;

import dev.muster.host.AtomicFiles;
import dev.muster.net.config.OverlayConfig;
import dev.muster.net.lb.ForwardTable;
import dev.muster.net.lb.ForwardTable.Version;
import dev.muster.net.lb.WrittenTable;
import dev.muster.net.link.HostIpv6;
import dev.muster.net.link.HostLinks;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.link.Sysctl;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Switches on the host's forwarding. A host that did not forward before does not become a router: its other forwarded
 * packets are dropped. A file in the run directory tells the next daemon that Muster has switched it on; like the
 * setting, it lasts until a reboot. The overlay calls this class under its lock.
 */
final class Forwarding implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Forwarding.class.getName());

    private final OverlayConfig config;
    private final NetworkNamespace host;
    private final HostLinks links;
    private final Set<Version> guarded = EnumSet.noneOf(Version.class);
    private @Nullable WrittenTable<Set<Version>> table;

    Forwarding(OverlayConfig config, NetworkNamespace host, HostLinks links) {
        this.config = config;
        this.host = host;
        this.links = links;
        for (var version : Version.values()) {
            if (Files.exists(marker(version))) {
                guarded.add(version);
            }
        }
    }

    /** Switches on IPv4 forwarding, and takes over the table of an earlier daemon. */
    Forwarding start() {
        if (routes()) {
            release();
        } else if (!guarded.isEmpty()) {
            table().apply(Set.copyOf(guarded));
        }
        enable(Version.V4);
        return this;
    }

    /** Returns true if the table was wrong. */
    boolean repair() {
        enable(Version.V4);
        return table != null && table.check();
    }

    void enable(Version version) {
        if (!host.call(() -> Sysctl.read(setting(version))).equals(Optional.of("0"))) {
            return;
        }
        if (!routes()) {
            guard(version);
        }
        switch (version) {
            case V4 -> host.run(() -> Sysctl.write(setting(version), 1));
            case V6 -> new HostIpv6(host, links.socket()).forward();
        }
    }

    private void guard(Version version) {
        try {
            AtomicFiles.createDirectories(config.runDir());
            Files.write(marker(version), new byte[0]);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + marker(version), e);
        }
        if (guarded.add(version)) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "enabling net/{0}, for containers only. If this host should act as a router, start musterd with"
                            + " --ip-forward-no-drop",
                    setting(version));
        }
        table().apply(Set.copyOf(guarded));
    }

    /** Switches off what Muster has switched on, unless the bridge of another program may need it by now. */
    void remove() {
        if (!links.hasOtherBridge()) {
            host.run(() -> guarded.forEach(version -> Sysctl.write(setting(version), 0)));
        }
        release();
    }

    private void release() {
        for (var version : guarded) {
            table().remove();
            try {
                Files.deleteIfExists(marker(version));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot delete " + marker(version), e);
            }
        }
        guarded.clear();
    }

    private boolean routes() {
        return config.permissions().contains(OverlayConfig.Permission.ROUTING);
    }

    private WrittenTable<Set<Version>> table() {
        if (table == null) {
            table = ForwardTable.open(host, config.tableName() + "-forward", links.ingressLink());
        }
        return table;
    }

    private Path marker(Version version) {
        return config.runDir().resolve("forwarding-" + version.name());
    }

    private static String setting(Version version) {
        return version == Version.V4 ? "ipv4/ip_forward" : "ipv6/conf/all/forwarding";
    }

    @Override
    public void close() {
        if (table != null) {
            table.close();
        }
    }
}

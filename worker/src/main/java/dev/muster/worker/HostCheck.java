package dev.muster.worker;

import dev.muster.host.SearchPath;
import dev.muster.net.Overlay;
import dev.muster.net.config.OverlayConfig;
import dev.muster.net.repair.PreflightFinding;
import dev.muster.worker.runtime.containerd.RuntimePreflight;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the requirements of a worker that this host does not meet, each with its remedy. Stateless. */
public final class HostCheck {
    /** An open network has its data path port, and follows the firewalls itself. */
    private static final Set<String> UNTIL_NETWORK_OPENS = Set.of("vxlan-port", "firewall");

    private HostCheck() {}

    /**
     * Brings the findings from the daemon's start up to date.
     *
     * @param closedFirewalls empty while the network is not open
     */
    public static List<PreflightFinding> current(
            List<PreflightFinding> atStart, Optional<List<PreflightFinding>> closedFirewalls) {
        var remaining = atStart.stream().filter(finding -> !UNTIL_NETWORK_OPENS.contains(finding.check()));
        return closedFirewalls
                .map(closed -> Stream.concat(remaining, closed.stream()).toList())
                .orElse(atStart);
    }

    /** Checks all requirements, and loads kernel modules where possible. Returns an empty list if all are met. */
    public static List<PreflightFinding> of(WorkerConfig config, Map<String, String> environment) {
        var findings = new ArrayList<>(RuntimePreflight.check(config.containerdConfig(), SearchPath.of(environment)));
        // The advertised address is not known yet, but these checks do not depend on it.
        findings.addAll(Overlay.preflight(config.overlayConfig("127.0.0.1", OverlayConfig.DEFAULT_VXLAN_PORT)));
        return findings;
    }
}

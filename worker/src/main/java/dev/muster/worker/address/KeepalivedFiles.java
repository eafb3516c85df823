package dev.muster.worker.address;

import dev.muster.api.FloatingAddress.Candidate;
import dev.muster.api.Peer;
import dev.muster.host.ResourceText;
import java.net.Inet4Address;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * keepalived's configuration, and the files and scripts that it reads. They decide without the daemon. Of a user's
 * texts only IP addresses reach the configuration. Pure.
 */
final class KeepalivedFiles {
    static final String CONFIG = "keepalived.conf";

    /** The ending of the file in which the hook's script counts failures in a row. */
    static final String RESULT = ".result";

    /** The ending of a file that exists once the hook has run on the present holder. */
    static final String HOOK_RAN = ".ran";

    /** The ending of a file that exists once the hook has succeeded on this host. */
    static final String HOOK_WORKED = ".worked";

    /** The ending of a file that {@code check-network.sh} takes away in each round, so that it notices a dead daemon. */
    static final String SESSION = ".session";

    /** {@code check-network.sh} keeps this file, and takes the addresses off the loopback link, while this host is fenced. */
    static final String FENCED = "fenced";

    static final String OUTPUT = ".output";
    static final int MAX_HOOK_FAILURES = 3;

    private static final int DRAINED = -50;

    /** Lifts even a drained candidate above a holder with its bonus. keepalived limits the sum to 254. */
    private static final int CLAIMING = 60;

    private static final Map<String, String> SCRIPTS = Stream.of(
                    "check-proxy.sh", "check-network.sh", "run-hook.sh", "on-event.sh")
            .collect(Collectors.toUnmodifiableMap(name -> name, KeepalivedFiles::script));

    /**
     * What the scripts need to know about this node.
     *
     * @param proxyPort HAProxy's port for HTTP; empty: there are no routes
     * @param connected whether it has a session with a manager
     */
    record NodeCondition(OptionalInt proxyPort, boolean connected, List<Peer> managers) {}

    private KeepalivedFiles() {}

    private static String script(String name) {
        return ResourceText.of(KeepalivedFiles.class, name);
    }

    /**
     * The files by their names.
     *
     * @param bash a path without symbolic links: keepalived 2.3 refuses them as insecure
     */
    static Map<String, String> of(
            Path directory, Path bash, Map<Placement, NetworkCheck> placements, NodeCondition node, String hostname) {
        var proxyPort = node.proxyPort();
        var files = new TreeMap<>(SCRIPTS);
        files.put("connected", node.connected() + "\n");
        files.put("proxy-port", (proxyPort.isPresent() ? proxyPort.getAsInt() : "") + "\n");
        var config = new StringBuilder("""
                global_defs {
                  vrrp_version 3
                  vrrp_check_unicast_src
                  vrrp_higher_prio_send_advert true
                  vrrp_priority -20
                  max_auto_priority -1
                  dynamic_interfaces
                  enable_script_security
                  script_user root
                }
                vrrp_script proxy {
                  script "%2$s %1$s/check-proxy.sh %1$s/proxy-port"
                  interval 2
                  timeout 2
                  fall 2
                  weight -100
                }
                """.formatted(directory, bash));
        placements.forEach((placement, network) -> {
            var id = placement.address().getId();
            var spec = placement.address().getSpec();
            files.put(
                    id + ".priority",
                    ((placement.own().getYields() ? DRAINED : 0)
                                    + (placement.own().getClaims() ? CLAIMING : 0)) + "\n");
            files.put(id + ".targets", NetworkCheck.targets(placement, node.managers()));
            if (!spec.getHook().isEmpty()) {
                files.put(id + ".paused", (placement.own().getPausesHook() && node.connected()) + "\n");
                files.put(
                        id + ".hook",
                        String.join(
                                        "\n",
                                        spec.getHook(),
                                        spec.getName(),
                                        String.join(" ", spec.getAddressesList()),
                                        hostname)
                                + "\n");
                config.append("""
                        vrrp_script hook_%2$s {
                          script "%4$s %1$s/run-hook.sh %1$s/%2$s %3$s"
                          interval 1
                          timeout 5
                          weight -100
                        }
                        """.formatted(directory, id, placement.marker(), bash));
            }
            config.append(instance(directory, bash, placement, keepsAnnouncing(placement, network, node)));
        });
        files.put(CONFIG, config.toString());
        return files;
    }

    /** Without a peer keepalived would use multicast, so a single candidate sends to itself. */
    private static String instance(Path directory, Path bash, Placement placement, boolean keepsAnnouncing) {
        var address = placement.address();
        var own = placement.own().getDataPathAddress();
        var peers = placement.peers().isEmpty() ? Stream.of(own) : placement.peers().stream();
        var ips = placement.ips().stream()
                .map(ip -> ip.text()
                        + (ip.ip() instanceof Inet4Address ? "/32 dev %s" : "/128 dev %s preferred_lft 0")
                                .formatted(ip.link().name()));
        var scripts = address.getSpec().getHook().isEmpty()
                ? Stream.of("proxy", "network_" + address.getId())
                : Stream.of("proxy", "network_" + address.getId(), "hook_" + address.getId());
        return """
                track_file priority_%2$s {
                  file %1$s/%2$s.priority
                }
                track_file penalty_%2$s {
                  file %1$s/%2$s.penalty
                }
                track_file bonus_%2$s {
                  file %1$s/%2$s.bonus
                }
                vrrp_script network_%2$s {
                  script "%7$s %1$s/check-network.sh %1$s/%2$s %8$s"
                  interval 4
                  timeout 60
                  weight -1
                }
                vrrp_instance address_%2$s {
                  interface %3$s
                  virtual_router_id %4$s
                  priority 200
                  advert_int 0.5
                  unicast_src_ip %5$s
                  notify_master_rx_lower_pri "%7$s %1$s/on-event.sh %1$s/%2$s other-holder"
                  notify_backup "%7$s %1$s/on-event.sh %1$s/%2$s standby"
                %6$s}
                """.formatted(
                directory,
                address.getId(),
                placement.dataLink().name(),
                address.getRouterId(),
                own,
                block("unicast_peer", peers)
                        + block("virtual_ipaddress", Stream.of(placement.marker() + "/32 dev lo scope host no_track"))
                        + block("virtual_ipaddress_excluded", ips)
                        + block(
                                "track_file",
                                Stream.of("priority_", "penalty_", "bonus_")
                                        .map(name -> name + address.getId() + " weight 1"))
                        + block("track_script", scripts)
                        + (keepsAnnouncing ? "  garp_master_refresh 3\n" : ""),
                bash,
                placement.marker());
    }

    /**
     * Clients follow the node that has spoken last. A candidate that is cut off takes the address too, because it may be
     * the last one alive. So a holder that misses a candidate repeats its announcement, unless it is the one that is cut off.
     */
    private static boolean keepsAnnouncing(Placement placement, NetworkCheck network, NodeCondition node) {
        return network.fault() != NetworkCheck.Fault.PEERS
                && (node.connected() || network.reaches().containsValue(true))
                && (network.reaches().containsValue(false)
                        || placement.address().getCandidatesList().stream().anyMatch(Candidate::getDown));
    }

    private static String block(String name, Stream<String> lines) {
        var text = lines.map(line -> line.indent(2)).collect(Collectors.joining());
        return text.isEmpty() ? "" : (name + " {\n" + text + "}").indent(2);
    }
}

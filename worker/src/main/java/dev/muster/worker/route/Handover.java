package dev.muster.worker.route;

import java.util.List;

/**
 * The configuration with which an old process passes requests on to the current one. After a reload it answers one more
 * request on each idle connection, because closing that could lose one. But it can no longer be told about tasks or
 * about who is allowed. Pure.
 */
final class Handover {
    /** The first choice of a backend. Only a request that has skipped the rules has no route. */
    static final String CHOICE = "use_backend current_%[so_name]_%[fc_http_major] unless { var(txn.route) -m found }\n";

    private static final List<String> SCHEMES = List.of("http", "https");

    private Handover() {}

    /** WebSocket needs HTTP/1.1, and gRPC needs HTTP/2. The sockets' paths are those after the chroot. */
    static String backends(long timeoutMillis) {
        var text = new StringBuilder();
        for (var scheme : SCHEMES) {
            for (int version = 1; version <= 2; version++) {
                text.append("""
                    backend current_%1$s_%2$s
                      timeout server %3$sms
                      retry-on conn-failure
                      option http-server-close
                      server current unix@/%1$s.sock send-proxy-v2 proto h%2$s max-reuse 0
                    """.formatted(scheme, version, timeoutMillis));
            }
        }
        return text.toString();
    }

    /** These come first in the frontend. */
    static String rules(String user) {
        return ProxyPlan.lines(SCHEMES.stream()
                        .map(scheme -> "bind unix@jail/%1$s.sock name %1$s accept-proxy mode 600 user %2$s"
                                .formatted(scheme, user)))
                + "http-request allow if { stopping }\n";
    }
}

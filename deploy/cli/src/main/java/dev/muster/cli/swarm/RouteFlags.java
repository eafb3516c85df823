package dev.muster.cli.swarm;

import dev.muster.api.ClusterSpec;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.flag.Flags;
import dev.muster.stack.grammar.ByteSize;
import java.util.List;
import java.util.stream.Stream;

/** The cluster's settings for routes as flags of {@code swarm update}. The managers validate the values. */
final class RouteFlags {
    private RouteFlags() {}

    static Flags flags() {
        return new Flags()
                .section("Routes")
                .text("acme-dns", "provider", "", "DNS provider (lego's name for it), for wildcards and private hosts")
                .text("acme-dns-secret", "secret", "", "Secret with the DNS provider's variables, as KEY=VALUE lines")
                .text("acme-eab-secret", "secret", "", "Secret with KEY_ID:HMAC_KEY, if the CA needs an account")
                .text("acme-email", "address", "", "Order certificates, and accept the CA's terms; '' stops ordering")
                .text("acme-root", "file", "", "Root certificate to trust when connecting to the CA")
                .text("acme-url", "url", "", "Directory URL of the ACME CA; '' for Let's Encrypt")
                .text("dashboard-name", "host", "", "Host name of the dashboard: HOST[,tls=internal|secret:NAME]")
                .list("route-constraint", "Only nodes that match serve routes; replaces the list, '' clears it")
                .checked(
                        "route-max-header-size",
                        "bytes",
                        "",
                        "Accept larger headers, from 16k to 128k; '' for the default of 14 kB",
                        RouteFlags::size)
                .checked("route-ports", "ports", "80,443", "Ports of all routes: HTTP,HTTPS", RouteFlags::ports)
                .list(
                        "route-proxy-protocol",
                        "Expect the PROXY protocol from this subnet; replaces the list, '' clears it")
                .list(
                        "route-trusted-proxy",
                        "Keep X-Forwarded-* headers from this subnet; replaces the list, '' clears it");
    }

    static boolean areGiven(Arguments given) {
        return flags().all().stream().anyMatch(flag -> given.has(flag.name()));
    }

    /** Changes only the settings whose flags are given. An empty value restores the default. */
    static void apply(Arguments flags, ClusterSpec.Builder spec) {
        var routes = spec.getRoutesBuilder();
        var acme = routes.getAcmeBuilder();
        flags.find("acme-dns").ifPresent(acme::setDnsProvider);
        flags.find("acme-dns-secret").ifPresent(acme::setDnsSecret);
        flags.find("acme-eab-secret").ifPresent(acme::setEabSecret);
        flags.find("acme-email").ifPresent(acme::setEmail);
        flags.find("acme-root").ifPresent(file -> acme.setRootPem(file.isEmpty() ? "" : PemFile.read(file)));
        flags.find("acme-url").ifPresent(acme::setUrl);
        flags.find("dashboard-name").ifPresent(routes::setDashboard);
        flags.find("route-max-header-size").map(RouteFlags::size).ifPresent(routes::setMaxHeaderBytes);
        flags.find("route-ports")
                .map(RouteFlags::ports)
                .ifPresent(ports -> routes.setHttpPort(ports.getFirst()).setHttpsPort(ports.getLast()));
        if (flags.has("route-constraint")) {
            routes.clearConstraints().addAllConstraints(values(flags, "route-constraint"));
        }
        if (flags.has("route-proxy-protocol")) {
            routes.clearProxyProtocol().addAllProxyProtocol(values(flags, "route-proxy-protocol"));
        }
        if (flags.has("route-trusted-proxy")) {
            routes.clearTrustedProxies().addAllTrustedProxies(values(flags, "route-trusted-proxy"));
        }
    }

    /** One warning for each flag that trusts all addresses. */
    static List<String> warnings(Arguments flags) {
        return Stream.of("route-proxy-protocol", "route-trusted-proxy")
                .filter(name -> flags.list(name).stream().anyMatch(subnet -> subnet.endsWith("/0")))
                .map(
                        name -> "WARNING: with --" + name
                                + " for all addresses, any client can fake its address and bypass a route's 'allow' option. Use only the subnet of your load balancer.")
                .toList();
    }

    private static List<String> values(Arguments flags, String name) {
        return flags.list(name).stream().filter(value -> !value.isEmpty()).toList();
    }

    private static long size(String text) {
        return text.isEmpty() ? 0 : ByteSize.parse(text);
    }

    private static List<Integer> ports(String text) {
        if (text.isEmpty()) {
            return List.of(0, 0);
        }
        if (!text.matches("[1-9][0-9]{0,4},[1-9][0-9]{0,4}")) {
            throw new SyntaxFailure("expected the HTTP and HTTPS ports, such as 8080,8443");
        }
        return Stream.of(text.split(",", -1)).map(Integer::valueOf).toList();
    }
}

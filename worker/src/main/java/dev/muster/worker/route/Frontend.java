package dev.muster.worker.route;

import dev.muster.api.ProxySettings;
import dev.muster.api.Route;
import dev.muster.api.VirtualHost;
import dev.muster.api.text.LetterCase;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of HAProxy's configuration that takes a request to its backend. Hosts and paths are in maps, which are trees,
 * so the rules do not grow with the routes. Rules that no route needs are left out. Pure.
 *
 * <p>Backends read these variables: {@code host}, as requested; {@code route}, its HOST/PATH/; {@code client}; and, from
 * a trusted proxy, {@code https} and {@code default_ports}, which say how the client has reached that proxy.
 * A listener's name is the scheme of its requests.
 */
final class Frontend {
    /** A request finds no route of a host that is not in this file. */
    static final String HOSTS = "hosts.map";

    static final String ALPN_WITH_HTTP2 = "h2,http/1.1";

    /** Longer than the minute for which load balancers keep idle connections. */
    private static final long KEEP_ALIVE_MILLIS = 65_000;

    private static final int MAX_TRUSTED_HOPS = 5;

    /** HAProxy's own default. It copies a whole buffer for each GET, to be able to retry it, so larger ones cost time. */
    private static final int DEFAULT_BUFFER_BYTES = 16 * 1024;

    /** The part of a larger buffer that HAProxy needs for itself, and for the headers that it adds. */
    private static final int RESERVED_BYTES = 12 * 1024;

    /** Over HTTP/2, each cookie is a header. */
    private static final int MAX_HEADERS = 500;

    /** The time that {@link #GUARDED_PATHS} takes can grow with the square of a path's length. */
    private static final String LENGTH = "http-request return status 414 if { path -m len gt 16384 }\n";

    private static final String HEALTH = """
        acl health path /.well-known/muster/health
        http-request return status 503 content-type text/plain string draining \
        if health { str(draining),map_str(node.map) -m str true }
        http-request return status 200 content-type text/plain string ok if health
        """;

    private static final String HOST = """
        http-request set-var(txn.host) "req.fhdr(host),lower,regsub('[.]?(:[0-9]*)?\\$','')"
        http-request set-var(txn.site) var(txn.host),map_str(hosts.map)
        """;

    private static final String WILDCARD = """
        http-request set-var(txn.site) "var(txn.host),regsub('^[a-z0-9_-]+','*'),map_str(hosts.map)" \
        unless { var(txn.site) -m found }
        """;

    private static final String ROUTE = """
        http-request set-var(txn.path) path
        http-request set-var(txn.route) var(txn.site),concat(,txn.path,/),map_beg(routes.map) if { path_beg / }
        http-request deny deny_status 404 unless { var(txn.route) -m found }
        """;

    /** Refuses a path that some application would read as leaving its prefix: one with . or .. in any spelling. */
    private static final String DOT_SEGMENTS = """
        http-request deny deny_status 400 if { var(txn.site) -m str -f with-paths.list } \
        { path_reg -i '(/|%2f|%5c|\\x5c)([.]|%2e){1,2}($|[/;#\\x5c]|%(00|23|2f|3b|3f|5c))' }
        """;

    /**
     * Applications differ in how they read a path, so none is rewritten. On a host with allow or users it is also read in
     * the most lenient way, and refused if it has no clear reading, or then belongs to another route.
     */
    private static final String GUARDED_PATHS = """
        acl guarded var(txn.site) -m str -f guarded.list
        http-request set-var(txn.lenient) \
        "path,url_dec,lower,regsub('[;?#][^/]*','',g),regsub('[/\\\\x5c]+','/',g)" if guarded
        acl ambiguous path_reg -i '%00|(;|%3b|%3f|%23)[^/]*(%2f|%5c|\\x5c)'
        http-request deny deny_status 400 if guarded ambiguous || guarded !{ var(txn.lenient) -m found }
        http-request set-var(txn.other) var(txn.site),concat(,txn.lenient,/),map_beg(lower-case.map) if guarded
        http-request deny deny_status 400 if guarded !{ var(txn.route),lower,strcmp(txn.other) eq 0 }
        """;

    private Frontend() {}

    /**
     * The configuration, from within its global section, and the files that it names.
     *
     * @param http2 whether it is offered for all hosts
     */
    static Map<String, String> files(Routes routes, Map<String, List<Share>> shares, ProxyHost machine, boolean http2) {
        var settings = routes.settings();
        var withPaths = hosts(routes, route -> !route.getPath().isEmpty());
        var guarded = hosts(routes, route -> route.getAllowCount() > 0 || Backend.hasUsers(route));
        guarded.retainAll(withPaths);
        var withoutAcme = hosts(routes, route -> route.getTls() == Route.Tls.OFF || route.getTls() == Route.Tls.SECRET);
        // HAProxy 2.6 has one limit for all clients, which must not end a silent stream before its route's does.
        long clientMillis = routes.hosts().values().stream()
                .flatMap(host -> host.getRoutesList().stream())
                .mapToLong(Backend::timeoutMillis)
                .reduce(KEEP_ALIVE_MILLIS, Math::max);
        var rules = listeners(settings, machine, http2)
                + LatencySample.FRONTEND_RULES
                + Handover.rules(machine.user())
                + LENGTH
                + HEALTH
                + HOST
                + (routes.hosts().keySet().stream().anyMatch(name -> name.startsWith("*")) ? WILDCARD : "")
                + (settings.getAcmeThumbprint().isEmpty() ? "" : challenge(settings.getAcmeThumbprint()))
                + ROUTE
                + (withPaths.isEmpty() ? "" : DOT_SEGMENTS)
                + (guarded.isEmpty() ? "" : GUARDED_PATHS)
                + client(settings)
                + headers(settings)
                + choice(shares.values().stream().mapToInt(List::size).max().orElse(0));
        var files = new TreeMap<String, String>();
        files.put(
                ProxyPlan.CONFIG,
                sections(machine.user(), clientMillis, settings.getMaxHeaderBytes()) + Handover.backends(clientMillis)
                        + LatencySample.RING + WaitingRequests.TABLE + "frontend routes\n" + rules.indent(2));
        files.put(HOSTS, identityMap(routes.hosts().keySet().stream()));
        files.put("routes.map", identityMap(shares.keySet().stream()));
        files.put("lower-case.map", identityMap(shares.keySet().stream().map(LetterCase::lower)));
        files.put("with-paths.list", ProxyPlan.lines(withPaths.stream()));
        files.put("guarded.list", ProxyPlan.lines(guarded.stream()));
        files.put("without-acme.list", ProxyPlan.lines(withoutAcme.stream()));
        files.put("trusted.list", ProxyPlan.lines(settings.getTrustedProxiesList().stream()));
        files.put("proxy-protocol.list", ProxyPlan.lines(settings.getProxyProtocolList().stream()));
        return files;
    }

    private static Set<String> hosts(Routes routes, Predicate<Route> any) {
        return routes.hosts().values().stream()
                .filter(host -> host.getRoutesList().stream().anyMatch(any))
                .map(VirtualHost::getName)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String identityMap(Stream<String> keys) {
        return ProxyPlan.lines(keys.map(key -> key + " " + key));
    }

    private static String sections(String user, long clientMillis, long maxHeaderBytes) {
        long bufferBytes = maxHeaderBytes == 0 ? DEFAULT_BUFFER_BYTES : maxHeaderBytes + RESERVED_BYTES;
        return """
              user %s
              gid 65534
              chroot jail
              noreuseport
              fd-hard-limit 131072
              hard-stop-after 1h
              tune.bufsize %s
              tune.http.maxhdr %s
              stats socket unix@admin.sock mode 600 level admin expose-fd listeners
              stats timeout 1h
              ssl-load-extra-files none
              ssl-default-bind-options ssl-min-ver TLSv1.2
              ssl-default-bind-ciphers ECDHE+AESGCM:ECDHE+CHACHA20
            defaults
              mode http
              balance roundrobin
              timeout connect 2s
              timeout client %sms
              timeout client-fin 30s
              timeout http-request 30s
              timeout http-keep-alive %sms
              timeout server 1m
              timeout tunnel 1h
              retries 3
              retry-on conn-failure empty-response
              option redispatch 1
              option idle-close-on-response
            backend unavailable
            """.formatted(user, bufferBytes, MAX_HEADERS, clientMillis, KEEP_ALIVE_MILLIS);
    }

    private static String challenge(String thumbprint) {
        return """
            http-request return status 200 content-type text/plain lf-string %%[path,field(4,/)].%s \
            if { path_beg /.well-known/acme-challenge/ } { path_reg '^(/[^/]+){2}/[A-Za-z0-9_-]{1,255}$' } METH_GET \
            !{ var(txn.site) -m str -f without-acme.list }
            """.formatted(thumbprint);
    }

    private static String listeners(ProxySettings settings, ProxyHost machine, boolean http2) {
        var text = new StringBuilder();
        for (var address : machine.addresses()) {
            text.append("""
                bind %1$s:%2$s%4$s name http
                bind %1$s:%3$s%4$s name https ssl strict-sni crt-list certificates.list alpn %5$s
                """.formatted(
                            address,
                            settings.getHttpPort(),
                            settings.getHttpsPort(),
                            address.contains(":") ? " v6only" : "",
                            http2 ? ALPN_WITH_HTTP2 : "http/1.1"));
        }
        if (settings.getProxyProtocolCount() > 0) {
            text.append("tcp-request connection expect-proxy layer4 if { src -f proxy-protocol.list }\n");
        }
        return text.toString();
    }

    /** The client is the last address in X-Forwarded-For that is not a trusted proxy's. */
    private static String client(ProxySettings settings) {
        var text = new StringBuilder("http-request set-var(txn.client) src\n");
        if (settings.getProxyProtocolCount() > 0) {
            // The port is the one in the PROXY header: the load balancer's.
            text.append(
                    "http-request set-var(txn.default_ports) bool(1) unless { dst_port %s %s } || { req.fhdr(host) -m sub : }\n"
                            .formatted(settings.getHttpPort(), settings.getHttpsPort()));
        }
        if (settings.getTrustedProxiesCount() == 0) {
            return text.toString();
        }
        for (int hop = 1; hop <= MAX_TRUSTED_HOPS; hop++) {
            text.append("""
                http-request set-var(txn.client) "req.hdr(x-forwarded-for,-%s),regsub('^(.*[^0-9a-f:.].*)?\\$',unknown,i)" \
                if { var(txn.client) -m ip -f trusted.list }
                """.formatted(hop));
        }
        return text + """
            acl trusted src -f trusted.list
            http-request set-var(txn.https) bool(1) if trusted { req.hdr(x-forwarded-proto,1) -i https wss }
            http-request set-var(txn.default_ports) bool(1) if trusted !{ req.fhdr(host) -m sub : }
            """;
    }

    /** CGI and its heirs read an underscore in a header's name as a hyphen. */
    private static String headers(ProxySettings settings) {
        boolean trusts = settings.getTrustedProxiesCount() > 0;
        var text = new StringBuilder();
        for (var name : List.of("x-forwarded -m beg", "x_forwarded -m beg", "x_real_ip", "forwarded")) {
            text.append("http-request del-header " + name + (trusts ? " unless trusted\n" : "\n"));
        }
        BiConsumer<String, String> add = (name, value) -> text.append("http-request add-header " + name + " " + value
                + (trusts ? " unless { req.fhdr(" + name + ") -m found }\n" : "\n"));
        add.accept("X-Forwarded-Proto", "%[so_name]");
        add.accept("X-Forwarded-Host", "%[req.fhdr(host)]");
        return text + "http-request add-header X-Forwarded-Port %[dst_port]" + (trusts ? " unless trusted\n" : "\n")
                + """
            http-request set-header X-Real-IP %[var(txn.client)]
            http-request add-header X-Forwarded-For %[src]
            """;
    }

    /** Reads {@link Share#text}. The first rule that matches ends the search. */
    private static String choice(int maxShares) {
        if (maxShares < 2) {
            return Handover.CHOICE + "use_backend %[var(txn.route),map_str(backends.map)]\n";
        }
        var sticky = new StringBuilder();
        var drawn = new StringBuilder();
        for (int field = 2; field <= 2 * maxShares; field += 2) {
            sticky.append("""
                use_backend %%[var(txn.one)] if { var(txn.target),field(%s,:),set-var(txn.one) -m len 1: } \
                { req.cook(muster_service),strcmp(txn.one) eq 0 }
                """.formatted(field));
            drawn.append("""
                use_backend %%[var(txn.target),field(%s,:)] if { var(txn.target),field(%s,:),sub(txn.drawn) gt 0 }
                """.formatted(field, field + 1));
        }
        return """
            http-request set-var(txn.target) var(txn.route),map_str(backends.map)
            acl shared var(txn.target) -m sub :
            http-request set-var(txn.total) var(txn.target),field(1,:) if shared
            http-request set-var(txn.drawn) rand,mod(txn.total) if shared
            """ + Handover.CHOICE + "use_backend %[var(txn.target)] unless shared\n" + sticky + drawn;
    }
}
